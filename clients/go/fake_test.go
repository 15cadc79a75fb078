package tidemark

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
)

// A fakeCluster has two nodes that play one script, a step per request. The last step repeats.
type fakeCluster struct {
	nodes []*httptest.Server

	mu       sync.Mutex
	script   []http.HandlerFunc
	received []received
}

type received struct {
	line   string // The method, target and body.
	host   string
	header http.Header
}

func start(t *testing.T, script ...http.HandlerFunc) (*Client, *fakeCluster) {
	t.Helper()
	cluster := &fakeCluster{script: script}
	config := Config{APIKey: "tmk_test", Logger: slog.New(slog.DiscardHandler)}
	for range 2 {
		node := httptest.NewServer(cluster)
		t.Cleanup(node.Close)
		cluster.nodes = append(cluster.nodes, node)
		config.URLs = append(config.URLs, node.URL)
	}
	client, err := NewClient(config)
	wantError(t, err, nil)
	return client, cluster
}

func (f *fakeCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	line := strings.TrimSpace(fmt.Sprintf("%s %s %s", r.Method, r.RequestURI, body))
	f.mu.Lock()
	step := f.script[min(len(f.received), len(f.script)-1)]
	f.received = append(f.received, received{line, r.Host, r.Header})
	f.mu.Unlock()
	step(w, r)
}

func (f *fakeCluster) requests() []received {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.received)
}

func (f *fakeCluster) wantRequests(t *testing.T, want ...string) {
	t.Helper()
	var lines []string
	for _, req := range f.requests() {
		lines = append(lines, req.line)
	}
	wantEqual(t, lines, want)
}

func reply(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

func ok(body string) http.HandlerFunc { return reply(http.StatusOK, body) }

func refusal(status int, code Code) http.HandlerFunc {
	return reply(status, fmt.Sprintf(`{"code":%q,"outcome":"refused"}`, code))
}

func retryable(status int, code Code) http.HandlerFunc {
	return reply(status, fmt.Sprintf(`{"code":%q,"outcome":"refused","retryable":true}`, code))
}

func withHeader(name, value string, step http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(name, value)
		step(w, r)
	}
}

// outage asks for a pause that is longer than the client's timeout.
var outage = withHeader("Retry-After", "60", retryable(503, CodeNoQuorum))

func drop(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

// stall sends the headers, but never a body.
func stall(w http.ResponseWriter, r *http.Request) {
	w.(http.Flusher).Flush()
	<-r.Context().Done()
}

func wantEqual[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %#v, want %#v", got, want)
	}
}

func wantError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got error %v, want %v", got, want)
	}
}

func wantFailure(t *testing.T, err, kind error, code Code) {
	t.Helper()
	wantError(t, err, kind)
	wantEqual(t, CodeOf(err), code)
}
