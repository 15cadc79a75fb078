package tidemark

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"
)

func TestErrorsSayWhetherTheCallMayHaveTakenEffect(t *testing.T) {
	forbidden := refusal(403, CodeNotAllowed)
	undecided := reply(503, `{"code":"no_quorum","outcome":"unknown"}`)
	notUpgraded := reply(422, `{"code":"request_invalid","outcome":"refused","detail":"attempt is not a field of this request"}`)
	for _, test := range []struct {
		name        string
		first, then http.HandlerFunc
		kind        error
		code        Code
	}{
		{"refusal", forbidden, drop, ErrRefused, CodeNotAllowed},
		{"new code", refusal(409, "novel"), drop, ErrRefused, "novel"},
		{"exhaustion", refusal(507, CodeSequenceExhausted), drop, ErrRefused, CodeSequenceExhausted},
		{"redirect", withHeader("Location", "/other", reply(307, "")), drop, ErrRefused, "http_307"},
		{"outage", outage, outage, ErrUnavailable, CodeNoQuorum},
		{"outage and lost response", outage, drop, ErrOutcomeUnknown, CodeNoQuorum},
		{"lost response", drop, forbidden, ErrOutcomeUnknown, CodeNotAllowed},
		{"incomplete response", ok(`{}`), forbidden, ErrOutcomeUnknown, CodeNotAllowed},
		{"proxy failure", reply(502, "<html>"), forbidden, ErrOutcomeUnknown, CodeNotAllowed},
		{"node that isn't upgraded", notUpgraded, forbidden, ErrRefused, CodeNotAllowed},
		{"undecided write", undecided, forbidden, ErrOutcomeUnknown, CodeNotAllowed},
	} {
		t.Run(test.name, func(t *testing.T) {
			client, _ := start(t, test.first, test.then)
			_, err := client.Generate(t.Context(), "orders")
			wantFailure(t, err, test.kind, test.code)
		})
	}
}

func TestAStalledNodeIsLeftAndThenAvoided(t *testing.T) {
	client, cluster := start(t, stall, ok(`{"id":"1"}`))
	client.timeout = 9 * time.Second
	for range 2 {
		_, err := client.Generate(t.Context(), "orders")
		wantError(t, err, nil)
	}
	got := cluster.requests()
	if got[0].host == got[1].host || got[1].host != got[2].host {
		t.Errorf("the requests were %v", got)
	}
}

func TestRetryAfterDelaysTheNextAttempt(t *testing.T) {
	client, _ := start(t, withHeader("Retry-After", "1", retryable(429, CodeLimitReached)), ok(`{"id":"1"}`))
	began := time.Now()
	_, err := client.Generate(t.Context(), "orders")
	wantError(t, err, nil)
	if elapsed := time.Since(began); elapsed < time.Second {
		t.Errorf("retried after %s", elapsed)
	}
}

func TestADialErrorDoesNotHideARequestOnAReusedConnection(t *testing.T) {
	client, cluster := start(t, ok(`{"id":"1"}`), drop)
	req := GenerateRequest{Namespace: "invoices", IdempotencyKey: "key"}
	_, err := client.GenerateWith(t.Context(), req)
	wantError(t, err, nil)
	for _, node := range cluster.nodes {
		wantError(t, node.Listener.Close(), nil)
	}
	client.timeout = 500 * time.Millisecond

	_, err = client.GenerateWith(t.Context(), req)
	wantFailure(t, err, ErrOutcomeUnknown, CodeNoAnswer)
	_, err = client.GenerateWith(t.Context(), req)
	wantFailure(t, err, ErrUnavailable, CodeNoAnswer)
}

func TestCancellingLeavesTheOutcomeUnknownOnlyAfterSending(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	client, _ := start(t, func(w http.ResponseWriter, r *http.Request) {
		cancel()
		stall(w, r)
	})
	for _, kind := range []error{ErrOutcomeUnknown, ErrUnavailable} {
		_, err := client.Generate(ctx, "orders")
		wantError(t, err, kind)
		wantError(t, err, context.Canceled)
	}
}

func TestARefusalDoesNotHideARequestOnAReusedConnection(t *testing.T) {
	client, _ := start(t, ok(`{"id":"1"}`), drop, outage)
	_, err := client.Generate(t.Context(), "orders")
	wantError(t, err, nil)
	_, err = client.GenerateWith(t.Context(), GenerateRequest{Namespace: "invoices", IdempotencyKey: "key"})
	wantFailure(t, err, ErrOutcomeUnknown, CodeNoQuorum)
}

func TestASlowAttemptCanWinAfterOthersHaveStarted(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{1, 2} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			t.Parallel()
			timedOut := make(chan struct{})
			first := func(w http.ResponseWriter, r *http.Request) {
				select {
				case <-timedOut:
					ok(`{"id":"1"}`)(w, r)
				case <-r.Context().Done():
				}
			}
			beyondTheBound := func(w http.ResponseWriter, r *http.Request) {
				stall(w, r)
				close(timedOut)
			}
			client, _ := start(t, first, stall, beyondTheBound, stall)
			client.nodes, client.timeout = client.nodes[:nodes], 4*time.Second
			_, err := client.Generate(t.Context(), "orders")
			wantError(t, err, nil)
		})
	}
}

func TestAFailureBesideASlowAttemptLeavesTheOutcomeUnknown(t *testing.T) {
	t.Parallel()
	for code, step := range map[Code]http.HandlerFunc{CodeNotAllowed: refusal(403, CodeNotAllowed), CodeNoQuorum: outage} {
		client, _ := start(t, stall, step)
		client.timeout = 2 * time.Second
		_, err := client.Generate(t.Context(), "orders")
		wantFailure(t, err, ErrOutcomeUnknown, code)
		// Only a permanent failure ends the wait for the slow attempt.
		wantEqual(t, errors.Is(err, context.DeadlineExceeded), code == CodeNoQuorum)
	}
}
