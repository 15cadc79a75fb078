package tidemark

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"
)

const (
	pauseMin = 50 * time.Millisecond
	pauseMax = time.Second

	// The next attempt starts once one has used the remaining time divided by this number.
	attemptTimeDivisor = 3

	// This many slow attempts keep running beside the current one. Further ones time out.
	slowAttemptsMax = 2

	// A round with less time would only time out, and so make the outcome unknown.
	roundTimeMin = 50 * time.Millisecond
)

// A retryAdvice says whether a retry can help. Every request of the client is safe to retry.
type retryAdvice int

const (
	giveUp retryAdvice = iota
	failOver
	retryLater
)

// A retryingCall sends one request until it succeeds, fails permanently, or reaches its deadline.
// The caller's goroutine owns it. Each attempt has its own goroutine, which only sends to finished.
type retryingCall[T response] struct {
	client  *Client
	request request
	body    []byte

	finished chan attemptResult[T] // Has room for all running attempts.
	started  int                   // The number of the latest attempt.
	running  int

	result *T
	// failure is the most informative error so far.
	failure *Error
	// outcomeUnknown is set once an attempt may have taken effect. A later refusal doesn't clear it.
	outcomeUnknown bool
}

type attemptResult[T response] struct {
	number   int
	value    *T
	failure  *Error
	panicked any // From the application's transport.
}

// call returns the response to a request, or an *Error.
func call[T response](ctx context.Context, c *Client, req request) (*T, error) {
	body, err := req.encode()
	if err != nil {
		return nil, refused(CodeRequestInvalid, "%v", err)
	}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	r := retryingCall[T]{client: c, request: req, body: body, finished: make(chan attemptResult[T], slowAttemptsMax+1)}
	if r.request.credential, r.failure = c.credential(ctx); r.failure == nil {
		r.run(ctx)
	}
	if r.result == nil && r.failure != nil && r.failure.Status == http.StatusUnauthorized {
		r.reauthenticate(ctx)
	}
	if r.result == nil {
		return nil, r.report(ctx)
	}
	return r.result, nil
}

// reauthenticate repeats the request if the credential has changed.
func (r *retryingCall[T]) reauthenticate(ctx context.Context) {
	credential, failure := r.client.credential(ctx)
	if failure != nil {
		r.failure = failure
	} else if credential != r.request.credential {
		r.request.credential, r.failure = credential, nil
		r.run(ctx)
	}
}

func (r *retryingCall[T]) run(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for backoff := pauseMin; !r.over(ctx); backoff = min(2*backoff, pauseMax) {
		retryAfter := r.round(ctx)
		pause := max(backoff/2, retryAfter) + rand.N(backoff/2)
		if r.over(ctx) || timeLeft(ctx)-pause < roundTimeMin {
			break
		}
		r.pause(ctx, pause)
	}
	// A slow attempt can still succeed. Even a cancelled one must report whether it was sent.
	for r.running > 0 && r.result == nil {
		if r.over(ctx) {
			cancel()
		}
		r.collect(<-r.finished)
	}
}

// over reports whether the call has a definite result, or no time left.
func (r *retryingCall[T]) over(ctx context.Context) bool {
	return r.result != nil || r.failedPermanently() || ctx.Err() != nil
}

func (r *retryingCall[T]) failedPermanently() bool {
	return r.failure != nil && r.failure.retry == giveUp
}

// round tries each node at most once, and returns the shortest Retry-After.
func (r *retryingCall[T]) round(ctx context.Context) (retryAfter time.Duration) {
	c := r.client
	usual, count := c.preferred.Load(), int64(len(c.nodes))
	for i, node := range r.order(usual) {
		start := time.Now()
		failure := r.try(ctx, c.nodes[node])
		if r.over(ctx) {
			return 0
		}
		c.leader.observe(c.nodes[node], "", start)
		if failure != nil {
			if failure.Status == http.StatusTooManyRequests && i == 0 && node != usual {
				continue // Rate quotas are per node.
			}
			if failure.retry == retryLater {
				return failure.RetryAfter
			}
			if failure.RetryAfter > 0 && (retryAfter == 0 || failure.RetryAfter < retryAfter) {
				retryAfter = failure.RetryAfter
			}
		}
		c.preferred.CompareAndSwap(node, (node+1)%count)
	}
	return retryAfter
}

// try starts an attempt, and waits until it ends or proves slow, or until the call is over.
// It returns the attempt's failure, if there is one by then.
func (r *retryingCall[T]) try(ctx context.Context, node string) *Error {
	attemptCtx, patience := ctx, timeLeft(ctx)/attemptTimeDivisor
	var slow <-chan time.Time
	if r.running < slowAttemptsMax {
		slow = time.After(patience)
	} else {
		var cancel context.CancelFunc
		attemptCtx, cancel = context.WithTimeout(ctx, patience)
		defer cancel()
	}
	r.start(attemptCtx, node)
	for !r.over(ctx) {
		select {
		case <-slow:
			return nil
		case result := <-r.finished:
			r.collect(result)
			if result.number == r.started {
				return result.failure
			}
		}
	}
	return nil
}

func (r *retryingCall[T]) start(ctx context.Context, node string) {
	r.started++
	r.running++
	result, req := attemptResult[T]{number: r.started}, r.request
	go func() {
		defer func() {
			result.panicked = recover()
			r.finished <- result
		}()
		result.value, result.failure = attempt[T](ctx, r.client, node, req, r.body)
	}()
}

// pause returns early if the call is over.
func (r *retryingCall[T]) pause(ctx context.Context, duration time.Duration) {
	elapsed := time.After(duration)
	for !r.over(ctx) {
		select {
		case <-ctx.Done():
		case <-elapsed:
			return
		case result := <-r.finished:
			r.collect(result)
		}
	}
}

func (r *retryingCall[T]) collect(result attemptResult[T]) {
	r.running--
	switch {
	case result.panicked != nil:
		panic(result.panicked) // Here the caller can recover.
	case result.failure != nil:
		r.record(result.failure)
	default:
		r.result = result.value
	}
}

// order lists the nodes from the usual one on. A durable request tries the presumed leader first.
func (r *retryingCall[T]) order(usual int64) []int64 {
	count := int64(len(r.client.nodes))
	order := make([]int64, 0, count)
	if guess := r.client.leader.index(); guess >= 0 && r.request.durable() {
		order = append(order, guess)
	}
	for i := range count {
		if node := (usual + i) % count; !slices.Contains(order, node) {
			order = append(order, node)
		}
	}
	return order
}

// record prefers a response to a network error, and that to a timeout. The last attempt has little
// time left, and its timeout must not hide the real cause.
func (r *retryingCall[T]) record(failure *Error) {
	r.outcomeUnknown = r.outcomeUnknown || failure.Kind == ErrOutcomeUnknown
	if r.failedPermanently() {
		return
	}
	if r.failure == nil || failure.Status != 0 ||
		(r.failure.Status == 0 && !errors.Is(failure, context.DeadlineExceeded)) {
		r.failure = failure
	}
}

func (r *retryingCall[T]) report(ctx context.Context) *Error {
	failure := r.failure
	if failure == nil {
		failure = noAnswer(ErrUnavailable, ctx.Err())
	}
	if r.outcomeUnknown {
		failure.Kind = ErrOutcomeUnknown
	}
	failure.IdempotencyKey = r.request.idempotencyKey
	failure.cause = errors.Join(failure.cause, ctx.Err())
	return failure
}
