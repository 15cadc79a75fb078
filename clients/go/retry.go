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

	// One attempt may use the remaining time divided by this number.
	attemptTimeDivisor = 3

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
type retryingCall[T response] struct {
	client  *Client
	request request
	body    []byte

	// failure is the most informative error so far.
	failure *Error
	// outcomeUnknown is set once an attempt may have taken effect. A later refusal doesn't clear it.
	outcomeUnknown bool
}

// call returns the response to a request, or an *Error.
func call[T response](ctx context.Context, c *Client, req request) (*T, error) {
	body, err := req.encode()
	if err != nil {
		return nil, refused(CodeRequestInvalid, "%v", err)
	}
	retrying := retryingCall[T]{client: c, request: req, body: body}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	return retrying.run(ctx)
}

func (r *retryingCall[T]) run(ctx context.Context) (*T, error) {
	for backoff := pauseMin; ctx.Err() == nil; backoff = min(2*backoff, pauseMax) {
		result, retryAfter := r.round(ctx)
		if result != nil {
			return result, nil
		}
		pause := max(backoff/2, retryAfter) + rand.N(backoff/2)
		if r.failure.retry == giveUp || timeLeft(ctx)-pause < roundTimeMin {
			break
		}
		sleep(ctx, pause)
	}
	return nil, r.report(ctx)
}

// round tries each node at most once. It returns the result, or else the shortest Retry-After.
func (r *retryingCall[T]) round(ctx context.Context) (result *T, retryAfter time.Duration) {
	c := r.client
	usual, count := c.preferred.Load(), int64(len(c.nodes))
	for i, node := range r.order(usual) {
		start := time.Now()
		attemptCtx, cancel := context.WithTimeout(ctx, timeLeft(ctx)/attemptTimeDivisor)
		value, failure := attempt[T](attemptCtx, c, c.nodes[node], r.request, r.body)
		cancel()
		if failure == nil {
			return value, 0
		}
		r.record(failure)
		if failure.retry == giveUp || ctx.Err() != nil {
			return nil, failure.RetryAfter
		}
		c.leader.observe(c.nodes[node], "", start)
		if failure.Status == http.StatusTooManyRequests && i == 0 && node != usual {
			continue // Rate quotas are per node.
		}
		if failure.retry == retryLater {
			return nil, failure.RetryAfter
		}
		c.preferred.CompareAndSwap(node, (node+1)%count)
		if failure.RetryAfter > 0 && (retryAfter == 0 || failure.RetryAfter < retryAfter) {
			retryAfter = failure.RetryAfter
		}
	}
	return nil, retryAfter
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
