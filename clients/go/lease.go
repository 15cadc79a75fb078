package tidemark

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// ErrLeaseLost is wrapped by the cause of a lease's context if the lease could not be renewed.
var ErrLeaseLost = errors.New("tidemark: lease lost")

// A LeaseRequest acquires a lease. Only Name is required.
type LeaseRequest struct {
	// Name follows the rules for the names of namespaces.
	Name string
	// TTL is how long the lease lasts without renewal, rounded up to seconds. The default is 30 s.
	TTL time.Duration
	// Holder is random by default. Don't reuse one: leases with the same holder release each other.
	Holder string
}

// A Lease is renewed in the background until it is released or lost. It is safe for concurrent use.
//
// It is a safe lock only if the protected resource checks [Lease.Token], because a process can
// pause at any point.
type Lease struct {
	client  *Client
	request request
	token   int64
	ctx     context.Context
	cancel  context.CancelCauseFunc
	stopped chan struct{} // Closed once no renewal is running or will run.

	mu      sync.Mutex
	expires time.Time
}

type leaseResponse struct {
	Token           int64 `json:"token,string"`
	RemainingMillis int64 `json:"ttl_remaining_millis"`
}

func (r leaseResponse) complete() bool { return r.Token != 0 }

func (r leaseResponse) remaining() time.Duration {
	return time.Duration(r.RemainingMillis) * time.Millisecond
}

type releaseResponse struct {
	Released *bool `json:"released"`
}

func (r releaseResponse) complete() bool { return r.Released != nil }

// AcquireLease acquires a lease, or fails with [CodeLeaseHeld] if it has another holder. The context
// limits only this call; renewal continues until [Lease.Release].
func (c *Client) AcquireLease(ctx context.Context, req LeaseRequest) (*Lease, error) {
	if req.TTL < 0 {
		return nil, refused(CodeRequestInvalid, "TTL must not be negative, but is %s", req.TTL)
	}
	ttl := max(cmp.Or(req.TTL, 30*time.Second), time.Second)
	body := map[string]string{"holder": cmp.Or(req.Holder, rand.Text()), "ttl": formatTTL(ttl)}
	httpReq := put("/v1/leases/"+segment(req.Name), body)

	// A call that took longer than the TTL would return a lease that is already lost.
	began := time.Now()
	callCtx, cancel := context.WithTimeout(ctx, ttl)
	defer cancel()
	resp, err := call[leaseResponse](callCtx, c, httpReq)
	if err != nil {
		return nil, err
	}
	lease := &Lease{
		client:  c,
		request: httpReq,
		token:   resp.Token,
		stopped: make(chan struct{}),
		expires: began.Add(resp.remaining()),
	}
	lease.ctx, lease.cancel = context.WithCancelCause(context.WithoutCancel(ctx))
	go lease.keepAlive(began, ttl/3)
	return lease, nil
}

// Token returns the fencing token, which is larger than that of every earlier holder.
func (l *Lease) Token() int64 { return l.token }

// Context returns a context that is cancelled when the lease is released or lost. Use it for the
// work that the lease protects. After a loss, [context.Cause] wraps [ErrLeaseLost].
func (l *Lease) Context() context.Context { return l.ctx }

// Held reports whether the lease is still valid by this process's clock. Once false, it stays false.
func (l *Lease) Held() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.heldLocked()
}

func (l *Lease) heldLocked() bool {
	if reached(time.Now(), l.expires) {
		l.cancel(fmt.Errorf("%w: it was not renewed in time", ErrLeaseLost))
	}
	return l.ctx.Err() == nil
}

// Release stops the renewal and frees the lease. It is safe to repeat. If it fails, the lease
// expires.
//
// It takes no context, so that a deferred call works after a cancellation. [Config.Timeout] limits it.
func (l *Lease) Release() error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(l.ctx), l.client.timeout)
	defer cancel()
	l.cancel(nil)
	// A renewal that arrived after the release would acquire the lease again.
	<-l.stopped
	path := fmt.Sprintf("%s?token=%d", l.request.path, l.token)
	_, err := call[releaseResponse](ctx, l.client, request{method: http.MethodDelete, path: path})
	return err
}

func (l *Lease) keepAlive(began time.Time, interval time.Duration) {
	defer close(l.stopped)
	next := began.Add(interval)
	for {
		// Timers stop while the machine is suspended, so one long sleep would miss the expiry.
		sleep(l.ctx, min(time.Until(next), time.Until(l.expiry()), time.Second))
		if !l.Held() {
			return
		}
		if !reached(time.Now(), next) {
			continue
		}
		next = time.Now().Add(interval)
		err := l.renew()
		var failure *Error
		if CodeOf(err) == CodeCredentialsUnavailable {
			next = time.Now().Add(min(pauseMax, interval/2)) // The call has not backed off.
		} else if errors.As(err, &failure) && failure.retry != giveUp {
			next = time.Now().Add(max(pauseMin, failure.RetryAfter))
		} else if err != nil {
			l.cancel(fmt.Errorf("%w: %w", ErrLeaseLost, err))
		}
	}
}

func (l *Lease) expiry() time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.expires
}

func (l *Lease) renew() error {
	began := time.Now()
	ctx, cancel := context.WithDeadline(context.WithoutCancel(l.ctx), l.expiry())
	defer cancel()
	resp, err := call[leaseResponse](ctx, l.client, l.request)
	if err != nil {
		return err
	}
	if resp.Token != l.token {
		return fmt.Errorf("its token changed from %d to %d", l.token, resp.Token)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.heldLocked() {
		l.expires = began.Add(resp.remaining())
	}
	return nil
}
