package tidemark

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"
)

const prefetchedAgeMax = time.Minute

// A Prefetcher serves the IDs of a namespace from memory. It is safe for concurrent use, and needs
// no closing.
//
// The IDs are unique but not ordered. Those that are unused after a minute are discarded, so a
// gapless sequence refuses prefetching.
//
// Go processes don't fork, so no child inherits the buffer. A snapshot of a running process does
// contain it: create the Prefetcher after the restore.
type Prefetcher struct {
	client  *Client
	request GenerateRequest
	now     func() time.Time

	mu      sync.Mutex
	batches []batch // Oldest first.
	pending *fetch  // Nil if no fetch is running.
	failed  bool    // Whether the last fetch failed.
}

type batch struct {
	ids     []string
	expires time.Time
}

type fetch struct {
	done chan struct{}
	err  error // Set before done is closed.
}

// Prefetch returns a source that fetches batchSize IDs at a time: at most 10,000, and 100 if it is
// zero. The first call of [Prefetcher.Next] starts the first fetch.
func (c *Client) Prefetch(namespace string, batchSize int) *Prefetcher {
	req := GenerateRequest{Namespace: namespace, Count: cmp.Or(batchSize, 100)}
	return &Prefetcher{client: c, request: req, now: time.Now}
}

// Next returns a unique ID. If the buffer is empty, it waits for a fetch and reports its error.
func (p *Prefetcher) Next(ctx context.Context) (string, error) {
	for {
		id, pending := p.take()
		if pending == nil {
			return id, nil
		}
		select {
		case <-ctx.Done():
			return "", noAnswer(ErrUnavailable, ctx.Err())
		case <-pending.done:
			if pending.err != nil {
				return "", pending.err
			}
		}
	}
}

// take returns an ID, or else the fetch to wait for.
func (p *Prefetcher) take() (string, *fetch) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.now()
	p.batches = slices.DeleteFunc(p.batches, func(b batch) bool {
		// Round(0) selects the wall clock. The monotonic one stops while the machine is suspended.
		return len(b.ids) == 0 || now.After(b.expires) || now.Round(0).After(b.expires)
	})
	if len(p.batches) == 0 {
		p.refillLocked()
		return "", p.pending
	}
	oldest := &p.batches[0]
	id := oldest.ids[0]
	oldest.ids = oldest.ids[1:]
	// After a failure, fetching ahead would repeat the request for every buffered ID.
	if len(p.batches) == 1 && len(oldest.ids) <= p.request.Count/2 && !p.failed {
		p.refillLocked()
	}
	return id, nil
}

func (p *Prefetcher) refillLocked() {
	if p.pending != nil {
		return
	}
	p.pending = &fetch{done: make(chan struct{})}
	go func() {
		// All callers share the fetch, so none of them may cancel it.
		generated, err := p.client.generate(context.Background(), p.request)
		p.mu.Lock()
		defer p.mu.Unlock()
		if err == nil {
			p.batches = append(p.batches, batch{generated.IDs, p.now().Add(prefetchedAgeMax)})
		}
		p.pending.err = err
		close(p.pending.done)
		p.pending, p.failed = nil, err != nil
	}()
}
