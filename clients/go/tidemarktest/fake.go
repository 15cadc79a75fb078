// Package tidemarktest provides an in-memory stand-in for a cluster, for the tests of applications.
package tidemarktest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"

	"tidemark.invalid/tidemark"
)

// A Fake keeps IDs, documents, transactions and leases in memory. It is safe for concurrent use.
//
// Every namespace exists and counts "1", "2", ..., except "default", which returns UUIDs. If its
// first request has a series, each series counts separately, as in "berlin-1". Unprinted series and
// timestamps must be declared. There are no other templates, and no periods or permissions.
// Transactions and leases expire by the clock.
// A request that the fake can't serve is refused with [tidemark.CodeUnknownFeature].
type Fake struct {
	client *tidemark.Client

	mu            sync.Mutex // Held for a whole request.
	kinds         map[string]kind
	counters      map[line]counter
	registers     map[string][]*tidemark.Document
	originals     map[*tidemark.Document]*tidemark.Document // By the document that corrects it.
	replays       map[string]replay                         // By idempotency key.
	transactions  map[string]*transaction
	compensations []*Compensation
	leases        map[string]lease
	serial        int // The last attempt or fencing token.
}

// NewFake returns an empty fake. It opens no socket, and needs no closing.
func NewFake() *Fake {
	f := &Fake{
		kinds:        map[string]kind{defaultNamespace: uuids},
		counters:     map[line]counter{},
		registers:    map[string][]*tidemark.Document{},
		originals:    map[*tidemark.Document]*tidemark.Document{},
		replays:      map[string]replay{},
		transactions: map[string]*transaction{},
		leases:       map[string]lease{},
	}
	client, err := tidemark.NewClient(tidemark.Config{
		URLs:          []string{"http://fake.invalid"},
		WrapTransport: func(http.RoundTripper) http.RoundTripper { return transport{f.routes()} },
	})
	if err != nil {
		panic(err)
	}
	f.client = client
	return f
}

// Client returns an ordinary client whose requests go to the fake.
func (f *Fake) Client() *tidemark.Client { return f.client }

func (f *Fake) routes() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("POST /v1/generate", serve(f, f.generate))
	mux.Handle("GET /v1/namespaces/{name}/counter", serve(f, f.readCounter))
	mux.Handle("POST /v1/namespaces/{name}/series/read", serve(f, f.readSeries))
	mux.Handle("POST /v1/namespaces/{name}/series/delete", serve(f, f.deleteSeries))
	mux.Handle("GET /v1/namespaces/{name}/refs/{ref...}", serve(f, f.findDocument))
	mux.Handle("POST /v1/namespaces/{name}/refs/{ref}/cancel", serve(f, f.cancelDocument))
	mux.Handle("POST /v1/namespaces/{name}/documents/cancel", serve(f, f.cancelDocument))
	mux.Handle("GET /v1/namespaces/{name}/documents", serve(f, f.listDocuments))
	mux.Handle("POST /v1/transactions", serve(f, f.open))
	mux.Handle("PUT /v1/transactions/{id}", serve(f, f.open))
	mux.Handle("GET /v1/transactions/{id}", serve(f, f.findTransaction))
	mux.Handle("POST /v1/transactions/{id}/commit", serve(f, f.commit))
	mux.Handle("POST /v1/transactions/{id}/void", serve(f, f.void))
	mux.Handle("POST /v1/transactions/{id}/cancel", serve(f, f.cancelTransaction))
	mux.Handle("POST /v1/transactions/{id}/compensations", serve(f, f.addCompensation))
	mux.Handle("PUT /v1/leases/{name}", serve(f, f.acquireLease))
	mux.Handle("DELETE /v1/leases/{name}", serve(f, f.releaseLease))
	mux.Handle("/", serve(f, func(r *http.Request, _ struct{}) (any, *problem) {
		return nil, unsupported(r.Method + " " + r.URL.Path)
	}))
	return mux
}

// serve runs an operation under the lock, and converts its request and its result.
func serve[Body, Result any](f *Fake, operation func(*http.Request, Body) (Result, *problem)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.expireOverdue()
		var body Body
		var result any
		err := json.NewDecoder(r.Body).Decode(&body)
		failure := cmp.Or(
			check(err == nil || err == io.EOF, "%v", err),
			checkSegment(r.PathValue("name"), nameForm),
			checkSegment(r.PathValue("id"), labelForm),
		)
		if failure == nil {
			result, failure = operation(r, body)
		}
		if failure != nil {
			w.WriteHeader(failure.status)
			result = object{"code": failure.code, "detail": failure.detail, "outcome": "refused"}
		}
		if err := json.NewEncoder(w).Encode(result); err != nil {
			panic(err)
		}
	}
}

type transport struct{ handler http.Handler }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	defer r.Body.Close()
	recorder := httptest.NewRecorder()
	t.handler.ServeHTTP(recorder, r.Clone(r.Context()))
	return recorder.Result(), nil
}

type object = map[string]any

type problem struct {
	status int
	code   tidemark.Code
	detail string
}

func refuse(status int, code tidemark.Code, format string, args ...any) *problem {
	return &problem{status, code, fmt.Sprintf(format, args...)}
}

func unsupported(feature string) *problem {
	return refuse(422, tidemark.CodeUnknownFeature, "the fake does not support %s; test this against a real node, "+
		"which `tidemark demo --nodes 1` starts (docs/guides/testing.md)", feature)
}
