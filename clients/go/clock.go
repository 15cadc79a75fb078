package tidemark

import (
	"context"
	"time"
)

func timeLeft(ctx context.Context) time.Duration {
	deadline, _ := ctx.Deadline()
	return time.Until(deadline)
}

// sleep returns early if ctx is done.
func sleep(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
}

// reached reports whether either clock has reached the deadline. The monotonic clock stops while
// the machine is suspended, and the wall clock, which Round(0) selects, can be set back.
func reached(now, deadline time.Time) bool {
	return !now.Before(deadline) || !now.Round(0).Before(deadline)
}
