package tidemark

import (
	"slices"
	"sync"
	"time"
)

const (
	// A wrong guess is skipped for this multiple of its duration, so that timeouts stay rare.
	skipFactor = 1000
	skipMin    = time.Minute
	skipMax    = time.Hour
)

// A leaderGuess looks for the leader, which serves a durable request without forwarding it.
type leaderGuess struct {
	nodes []string

	mu        sync.Mutex
	guess     string // Empty if there is none.
	skipUntil map[string]time.Time
}

// index returns the position of the presumed leader among the nodes, or -1.
func (l *leaderGuess) index() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return int64(slices.Index(l.nodes, l.guess))
}

// observe records an attempt. leads is the header's value; empty if absent or on a failure.
func (l *leaderGuess) observe(node, leads string, start time.Time) {
	if leads == "true" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	until := now.Add(min(max(skipFactor*now.Sub(start), skipMin), skipMax))
	if until.After(l.skipUntil[node]) {
		l.skipUntil[node] = until
	}
	if l.guess == node {
		l.guess = ""
	}
	if l.guess == "" && leads == "false" {
		l.guess = l.after(node, now)
	}
}

func (l *leaderGuess) after(node string, now time.Time) string {
	index := slices.Index(l.nodes, node)
	for _, other := range slices.Concat(l.nodes[index+1:], l.nodes[:index]) {
		if !now.Before(l.skipUntil[other]) {
			return other
		}
	}
	return ""
}
