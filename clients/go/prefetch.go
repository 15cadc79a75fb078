package tidemark

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	prefetchedAgeMax = time.Minute

	batchSizeMin = 10
	batchSizeMax = 10_000

	// Batches are sized to last about this long, which bridges an election.
	batchDuration = 5 * time.Second
)

// A Prefetcher serves the IDs of a namespace from memory. It is safe for concurrent use, and needs
// no closing.
//
// The IDs are unique but not ordered. Those that are unused after a minute are discarded, so a
// gapless sequence refuses prefetching.
//
// Go processes don't fork, so no child inherits the buffer. A snapshot of a running process does
// contain it: create the Prefetcher after the restore.
type Prefetcher struct {
	client    *Client
	namespace string
	now       func() time.Time

	mu          sync.Mutex
	batches     []batch   // Oldest first.
	pending     *fetch    // Nil if no fetch is running.
	failed      bool      // Whether the last fetch failed.
	lastSize    int       // The size of the last batch.
	lastFetched time.Time // When that batch was requested.
}

type batch struct {
	ids     []string
	expires time.Time
}

type fetch struct {
	done chan struct{}
	err  error // Set before done is closed.
}

// Prefetch returns a source that fetches between 10 and 10,000 IDs at a time, depending on demand.
// Create one per namespace and share it. The first call of [Prefetcher.Next] starts the first fetch.
func (c *Client) Prefetch(namespace string) *Prefetcher {
	return &Prefetcher{client: c, namespace: namespace, now: time.Now}
}

// Next returns a unique ID. If the buffer is empty, it waits for a fetch and reports its error.
func (p *Prefetcher) Next(ctx context.Context) (string, error) {
	id, pending := p.take()
	if pending == nil {
		return id, nil
	}
	// Other callers may take all the IDs of one fetch after another.
	ctx, cancel := context.WithTimeout(ctx, p.client.timeout)
	defer cancel()
	for pending != nil {
		select {
		case <-ctx.Done():
			return "", noAnswer(ErrUnavailable, ctx.Err())
		case <-pending.done:
		}
		if pending.err != nil {
			return "", pending.err
		}
		id, pending = p.take()
	}
	return id, nil
}

// take returns an ID, or else the fetch to wait for.
func (p *Prefetcher) take() (string, *fetch) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.now()
	p.batches = slices.DeleteFunc(p.batches, func(b batch) bool {
		return len(b.ids) == 0 || reached(now, b.expires)
	})
	if len(p.batches) == 0 {
		p.refillLocked(now)
		return "", p.pending
	}
	oldest := &p.batches[0]
	id := oldest.ids[0]
	oldest.ids = oldest.ids[1:]
	// After a failure, fetching ahead would repeat the request for every buffered ID.
	if len(p.batches) == 1 && len(oldest.ids) <= p.lastSize/2 && !p.failed {
		p.refillLocked(now)
	}
	return id, nil
}

func (p *Prefetcher) refillLocked(now time.Time) {
	if p.pending != nil {
		return
	}
	p.pending = &fetch{done: make(chan struct{})}
	size := nextBatchSize(p.lastSize, now.Sub(p.lastFetched))
	go func() {
		ids, err := p.fetchUpTo(size)
		p.mu.Lock()
		defer p.mu.Unlock()
		if err == nil {
			p.batches = append(p.batches, batch{ids, now.Add(prefetchedAgeMax)})
			p.lastSize, p.lastFetched = len(ids), now
		}
		p.pending.err = err
		close(p.pending.done)
		p.pending, p.failed = nil, err != nil
	}()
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
