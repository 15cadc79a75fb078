package tidemark

import (
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestInvalidConfigsAreRejectedWithoutQuotingSecrets(t *testing.T) {
	urls := []string{"http://node.invalid"}
	for _, config := range []Config{
		{},
		{URLs: []string{""}},
		{URLs: []string{"node.invalid:8080"}},
		{URLs: []string{"http://user:secret@node.invalid?x"}},
		{URLs: []string{"http://user:secret@node.invalid"}},
		{URLs: urls, APIKey: "secret\n"},
		{URLs: urls, APIKey: "secret", Credentials: inTurn("secret")},
		{URLs: urls, WrapTransport: func(http.RoundTripper) http.RoundTripper { return nil }},
		{URLs: urls, Timeout: -1},
		{URLs: urls, CAFile: "missing.pem"},
		{URLs: urls, CAFile: "go.mod"},
	} {
		if _, err := NewClient(config); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%+v: got error %v", config, err)
		}
	}
}

func TestAPrivateCAIsTrustedOnlyIfConfigured(t *testing.T) {
	node := httptest.NewTLSServer(ok(`{"id":"1"}`))
	defer node.Close()
	client, err := NewClient(Config{URLs: []string{node.URL}, Timeout: 200 * time.Millisecond})
	wantError(t, err, nil)
	_, err = client.Generate(t.Context(), "orders")
	wantFailure(t, err, ErrUnavailable, CodeNoAnswer)

	file := filepath.Join(t.TempDir(), "ca.pem")
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: node.Certificate().Raw})
	wantError(t, os.WriteFile(file, ca, 0o600), nil)
	client, err = NewClient(Config{URLs: []string{node.URL}, CAFile: file})
	wantError(t, err, nil)
	_, err = client.Generate(t.Context(), "orders")
	wantError(t, err, nil)
}

func TestPrintingAClientDoesNotShowItsKey(t *testing.T) {
	client, _ := start(t, drop)
	if text := fmt.Sprintf("%+v %#[1]v", client); strings.Contains(text, "tmk_") {
		t.Errorf("printed %s", text)
	}
}

type transportFunc func(*http.Request) (*http.Response, error)

func (f transportFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func TestAFailureOfAReplacedTransportLeavesTheOutcomeUnknown(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	client, _ := start(t, drop)
	client.wrapper = transportFunc(func(*http.Request) (*http.Response, error) {
		cancel()
		return nil, errors.New("broken")
	})
	_, err := client.Generate(ctx, "orders")
	wantFailure(t, err, ErrOutcomeUnknown, CodeNoAnswer)
}

func TestAPanicOfTheTransportReachesTheCaller(t *testing.T) {
	client, _ := start(t, drop)
	client.wrapper = transportFunc(func(*http.Request) (*http.Response, error) { panic("bug") })
	defer func() { wantEqual[any](t, recover(), "bug") }()
	_, _ = client.Generate(t.Context(), "orders")
}
