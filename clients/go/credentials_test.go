package tidemark

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
)

func inTurn(tokens ...string) func(context.Context) (string, error) {
	calls := 0
	return func(context.Context) (string, error) {
		calls++
		return tokens[min(calls, len(tokens))-1], nil
	}
}

func TestARejectedCredentialIsReplacedOnce(t *testing.T) {
	rejected := refusal(401, CodeCredentialsInvalid)
	for _, test := range []struct {
		name, tokens, sent string
		script             []http.HandlerFunc
		want               error
	}{
		{"renewed", "a b", "ab", []http.HandlerFunc{rejected, ok(`{"id":"1"}`)}, nil},
		{"unchanged", "a", "a", []http.HandlerFunc{rejected}, ErrRefused},
		{"rejected again", "a b c", "ab", []http.HandlerFunc{rejected}, ErrRefused},
		{"lost response", "a b", "aab", []http.HandlerFunc{drop, rejected}, ErrOutcomeUnknown},
		{"lost response and invalid token", "a ü", "aa", []http.HandlerFunc{drop, rejected}, ErrOutcomeUnknown},
	} {
		t.Run(test.name, func(t *testing.T) {
			client, cluster := start(t, test.script...)
			client.credentials = inTurn(strings.Fields(test.tokens)...)
			_, err := client.Generate(t.Context(), "orders")
			wantError(t, err, test.want)
			sent := ""
			for _, req := range cluster.requests() {
				sent += strings.TrimPrefix(req.header.Get("Authorization"), "Bearer ")
			}
			wantEqual(t, sent, test.sent)
		})
	}
}

func TestABrokenCallbackIsReportedWithoutItsSecret(t *testing.T) {
	client, cluster := start(t, drop)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for _, callback := range []func(context.Context) (string, error){
		inTurn("secret\n"),
		func(context.Context) (string, error) { return "", errors.New("secret") },
		func(context.Context) (string, error) { panic("secret") },
		func(context.Context) (string, error) {
			cancel()
			<-t.Context().Done()
			return "secret", nil
		},
	} {
		client.credentials = callback
		_, err := client.Generate(ctx, "orders")
		wantFailure(t, err, ErrUnavailable, CodeCredentialsUnavailable)
		wantEqual(t, strings.Contains(err.Error(), "secret"), false)
	}
	cluster.wantRequests(t)
}
