package tidemark

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"tidemark.invalid/tidemark/internal/prefetch"
)

const (
	batchSizeMin = 10
	batchSizeMax = 10_000

	// Batches are sized to last about this long, which bridges an election.
	batchDuration = 5 * time.Second
)

// A Prefetcher serves the IDs of a namespace from memory. It is safe for concurrent use, and needs
// no closing.
//
// The IDs are unique but not ordered. Those that are unused after a minute are discarded, so a
// gapless sequence refuses prefetching. Once most of a batch was discarded, IDs are fetched only on
// demand until they are needed more often.
//
// Go processes don't fork, so no child inherits the buffer. A snapshot of a running process does
// contain it: create the Prefetcher after the restore.
type Prefetcher struct {
	client    *Client
	namespace string
	ageMax    time.Duration
	now       func() time.Time

	mu          sync.Mutex
	batches     []batch      // Oldest first.
	pending     *fetch       // Nil if no fetch is running.
	failed      bool         // Whether the last fetch failed.
	lastSize    int          // The size of the last batch.
	lastFetched time.Time    // When that batch was requested.
	quiet       *quietPeriod // Nil while IDs are fetched ahead.
}

type batch struct {
	ids     []string
	size    int
	expires time.Time
}

type fetch struct {
	waiters int // Guarded by the Prefetcher's lock.
	done    chan struct{}
	err     error // Set before done is closed.
}

// A quietPeriod begins when a batch expires mostly unused, and counts the IDs that callers need.
type quietPeriod struct {
	ends    time.Time
	fetched int
}

// Prefetch returns a source that fetches up to 10,000 IDs at a time, depending on demand.
// Create one per namespace and share it. The first call of [Prefetcher.Next] starts the first fetch.
func (c *Client) Prefetch(namespace string) *Prefetcher {
	return &Prefetcher{client: c, namespace: namespace, ageMax: prefetch.AgeMax, now: time.Now}
}

// Next returns a unique ID. If the buffer is empty, it waits for a fetch and reports its error.
func (p *Prefetcher) Next(ctx context.Context) (string, error) {
	id, pending, inherited := p.take()
	if pending == nil {
		return id, nil
	}
	// Other callers may take all the IDs of one fetch after another.
	ctx, cancel := context.WithTimeout(ctx, p.client.timeout)
	defer cancel()
	var earlier *Error
	for pending != nil {
		select {
		case <-ctx.Done():
			return "", gaveUp(ctx, earlier)
		case <-pending.done:
		}
		// An inherited fetch had an earlier deadline, which may be long past if the process was frozen.
		if pending.err != nil && (!inherited || !errors.As(pending.err, &earlier)) {
			return "", pending.err
		}
		id, pending, _ = p.take()
		inherited = false
	}
	return id, nil
}

// gaveUp reports that ctx is done. The failure of an earlier fetch, if any, explains the wait.
func gaveUp(ctx context.Context, earlier *Error) *Error {
	if earlier == nil {
		return noAnswer(ErrUnavailable, ctx.Err())
	}
	failure := *earlier
	failure.cause = errors.Join(failure.cause, ctx.Err())
	return &failure
}

// take returns an ID, or else the fetch to wait for, and whether that was running already.
func (p *Prefetcher) take() (id string, pending *fetch, inherited bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.now()
	p.batches = slices.DeleteFunc(p.batches, func(b batch) bool {
		expired := reached(now, b.expires)
		if expired && 2*len(b.ids) > b.size {
			p.quiet = &quietPeriod{ends: now.Add(p.ageMax)}
		}
		return expired || len(b.ids) == 0
	})
	if len(p.batches) == 0 {
		inherited = p.pending != nil
		p.refillLocked(now)
		p.pending.waiters++
		return "", p.pending, inherited
	}
	oldest := &p.batches[0]
	id, oldest.ids = oldest.ids[0], oldest.ids[1:]
	// After a failure, fetching ahead would repeat the request for every buffered ID.
	if len(p.batches) == 1 && len(oldest.ids) <= p.lastSize/2 && !p.failed && p.quiet == nil {
		p.refillLocked(now)
	}
	return id, nil, false
}

func (p *Prefetcher) refillLocked(now time.Time) {
	if p.pending != nil {
		return
	}
	p.pending = &fetch{done: make(chan struct{})}
	go func() {
		ids, err := p.fetchUpTo(p.nextCount(now))
		p.mu.Lock()
		defer p.mu.Unlock()
		if err == nil {
			p.batches = append(p.batches, batch{ids, len(ids), now.Add(p.ageMax)})
			p.lastSize, p.lastFetched = len(ids), now
			if p.quiet != nil {
				p.quiet.fetched += len(ids)
			}
		}
		p.pending.err = err
		close(p.pending.done)
		p.pending, p.failed = nil, err != nil
	}()
}

// nextCount returns how many IDs the pending fetch asks for.
func (p *Prefetcher) nextCount(now time.Time) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.quiet == nil {
		return nextBatchSize(p.lastSize, now.Sub(p.lastFetched))
	}
	if reached(now, p.quiet.ends) {
		p.quiet = &quietPeriod{ends: now.Add(p.ageMax)}
	}
	// Demand has returned once callers would have used up the smallest batch in time.
	if p.quiet.fetched+p.pending.waiters < batchSizeMin {
		return max(p.pending.waiters, 1)
	}
	p.quiet = nil
	return batchSizeMin
}

// nextBatchSize follows the demand, but at most doubles the size, so that a burst burns few IDs.
func nextBatchSize(lastSize int, lasted time.Duration) int {
	factor := float64(batchDuration) / float64(max(lasted, batchDuration/2))
	return min(max(int(factor*float64(lastSize)), batchSizeMin), batchSizeMax)
}

// fetchUpTo asks for fewer IDs if the sequence or a quota doesn't have count left.
func (p *Prefetcher) fetchUpTo(count int) ([]string, error) {
	// All callers share the fetch, so none of them may cancel it.
	ctx, cancel := context.WithTimeout(context.Background(), p.client.timeout)
	defer cancel()
	for ; ; count /= 2 {
		generated, err := p.client.generate(ctx, GenerateRequest{Namespace: p.namespace, Count: count})
		if code := CodeOf(err); count == 1 || (code != CodeSequenceExhausted && code != CodeLimitReached) {
			return generated.IDs, err
		}
	}
}
