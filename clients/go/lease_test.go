package tidemark

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"
)

var job = LeaseRequest{Name: "job", Holder: "me", TTL: 2 * time.Second}

func granted(token int, remaining time.Duration) http.HandlerFunc {
	return ok(fmt.Sprintf(`{"token":"%d","ttl_remaining_millis":%d}`, token, remaining.Milliseconds()))
}

func await(t *testing.T, done <-chan struct{}) {
	t.Helper()
	select {
	case <-done:
	case <-time.After(20 * time.Second):
		t.Fatal("timed out")
	}
}

func TestALeaseOutlivesItsTTLUntilItIsReleased(t *testing.T) {
	t.Parallel()
	grant, outlived := granted(7, job.TTL), make(chan struct{})
	fourthRenewal := func(w http.ResponseWriter, r *http.Request) {
		close(outlived)
		grant(w, r)
	}
	client, cluster := start(t, grant, grant, grant, grant, fourthRenewal, ok(`{"released":true}`))
	lease, err := client.AcquireLease(t.Context(), job)
	wantError(t, err, nil)
	await(t, outlived)
	wantEqual(t, lease.Held(), true)

	wantError(t, lease.Release(), nil)
	wantEqual(t, lease.Held(), false)
	line := `PUT /v1/leases/job {"holder":"me","ttl":"2s"}`
	cluster.wantRequests(t, line, line, line, line, line, "DELETE /v1/leases/job?token=7")
}

func TestALeaseIsLostIfItCannotBeRenewed(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		script []http.HandlerFunc
	}{
		{"other holder", []http.HandlerFunc{granted(7, time.Hour), drop, retryable(409, CodeLeaseHeld)}},
		{"other token", []http.HandlerFunc{granted(7, time.Hour), granted(8, time.Hour)}},
		{"outage", []http.HandlerFunc{granted(7, time.Second), outage}},
	} {
		t.Run(test.name, func(t *testing.T) {
			client, _ := start(t, test.script...)
			lease, err := client.AcquireLease(t.Context(), job)
			wantError(t, err, nil)
			await(t, lease.Context().Done())
			wantError(t, context.Cause(lease.Context()), ErrLeaseLost)
			wantEqual(t, lease.Held(), false)
		})
	}
}

func TestALeaseNoticesAnExpiryThatNoTimerExpected(t *testing.T) {
	t.Parallel()
	client, _ := start(t, granted(7, time.Hour))
	lease, err := client.AcquireLease(t.Context(), LeaseRequest{Name: "job", TTL: time.Hour})
	wantError(t, err, nil)
	// A suspension has the same effect, while the renewal waits for its timer.
	time.AfterFunc(100*time.Millisecond, func() {
		lease.mu.Lock()
		defer lease.mu.Unlock()
		lease.expires = time.Now()
	})
	await(t, lease.Context().Done())
	wantError(t, context.Cause(lease.Context()), ErrLeaseLost)
}

func TestAHeldLeaseIsRefusedWithoutARetry(t *testing.T) {
	client, _ := start(t, retryable(409, CodeLeaseHeld), drop)
	_, err := client.AcquireLease(t.Context(), job)
	wantFailure(t, err, ErrRefused, CodeLeaseHeld)
}

func TestALeaseIsReleasedAfterItsCallerWasCancelled(t *testing.T) {
	client, cluster := start(t, granted(7, time.Hour), ok(`{"released":true}`))
	ctx, cancel := context.WithCancel(t.Context())
	lease, err := client.AcquireLease(ctx, LeaseRequest{Name: "job", Holder: "me"})
	cancel()
	wantError(t, err, nil)
	wantEqual(t, lease.Held(), true)
	wantError(t, lease.Release(), nil)
	cluster.wantRequests(t, `PUT /v1/leases/job {"holder":"me","ttl":"30s"}`, "DELETE /v1/leases/job?token=7")
}
