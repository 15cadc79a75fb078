// Package tidemark is the client for Tidemark, a cluster that issues unique IDs.
//
// Every call fails over between the nodes and retries until its deadline. A call that fails may
// still have taken effect: check for [ErrOutcomeUnknown] before you undo anything.
package tidemark

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"time"
)

// Config configures a [Client]. Only URLs is required.
type Config struct {
	// URLs are the addresses of the nodes, such as http://10.0.0.1:8080.
	URLs []string
	// APIKey is an API key or a token.
	APIKey string
	// Timeout limits each call with all its retries; a context can shorten it. The default is 10 s.
	Timeout time.Duration
	// CAFile is a PEM file with the CAs to trust instead of the system's.
	CAFile string
	// TLS has further settings, such as a client certificate.
	TLS *tls.Config
	// Logger receives warnings. The default is [slog.Default].
	Logger *slog.Logger
	// Credentials returns the current API key or token, in place of APIKey. Every call invokes it, so
	// it should cache, and must be safe for concurrent use. After a 401 it is invoked once more, and
	// the request is repeated if the value differs. Its time counts towards Timeout.
	Credentials func(context.Context) (string, error)
	// WrapTransport wraps or replaces the client's transport, for example to trace each attempt.
	// The result must stop when a request's context is done, and must not retry or follow redirects.
	WrapTransport func(http.RoundTripper) http.RoundTripper
}

// A Client sends requests to a cluster. It is safe for concurrent use; create one and share it.
type Client struct {
	nodes     []string
	preferred atomic.Int64 // The index of the node to try first.
	apiKey    *string      // A pointer, so that printing the client doesn't show the key.
	leader    *leaderGuess
	timeout   time.Duration
	transport *http.Transport // Unlike http.Client, it follows no redirects.
	logger    *slog.Logger

	credentials func(context.Context) (string, error) // Nil if apiKey applies.
	wrapper     http.RoundTripper                     // Nil if requests go straight to transport.
}

// NewClient validates the configuration. Connections are opened on demand.
func NewClient(config Config) (*Client, error) {
	nodes, err := parseNodes(config.URLs)
	if err != nil {
		return nil, err
	}
	if !isVisibleASCII(config.APIKey) {
		return nil, errors.New("tidemark: APIKey must be visible ASCII; check for a trailing newline")
	}
	if config.APIKey != "" && config.Credentials != nil {
		return nil, errors.New("tidemark: set either APIKey or Credentials, not both")
	}
	if config.Timeout < 0 {
		return nil, fmt.Errorf("tidemark: Timeout must not be negative, but is %s", config.Timeout)
	}
	transport, err := newTransport(config)
	if err != nil {
		return nil, err
	}
	var wrapper http.RoundTripper
	if config.WrapTransport != nil {
		if wrapper = config.WrapTransport(transport); wrapper == nil {
			return nil, errors.New("tidemark: WrapTransport returned nil")
		}
	}
	rand.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	return &Client{
		nodes:     nodes,
		leader:    &leaderGuess{nodes: nodes, skipUntil: map[string]time.Time{}},
		apiKey:    &config.APIKey,
		timeout:   cmp.Or(config.Timeout, 10*time.Second),
		transport: transport,
		logger:    cmp.Or(config.Logger, slog.Default()),

		credentials: config.Credentials,
		wrapper:     wrapper,
	}, nil
}

// CloseIdleConnections closes the connections that no call is using. The client stays usable.
func (c *Client) CloseIdleConnections() {
	c.transport.CloseIdleConnections()
	if wrapper, ok := c.wrapper.(interface{ CloseIdleConnections() }); ok {
		wrapper.CloseIdleConnections()
	}
}

func (c *Client) warn(ctx context.Context, warnings []string) {
	for _, warning := range warnings {
		c.logger.WarnContext(ctx, "tidemark: "+warning)
	}
}

func parseNodes(urls []string) ([]string, error) {
	if len(urls) == 0 {
		return nil, errors.New("tidemark: URLs needs at least one node address")
	}
	nodes := make([]string, len(urls))
	for i, text := range urls {
		node, err := url.Parse(strings.TrimSpace(text))
		if err != nil || (node.Scheme != "http" && node.Scheme != "https") ||
			node.Hostname() == "" || strings.ContainsAny(text, "?#") {
			// The text is not quoted, because it may contain a password.
			return nil, fmt.Errorf("tidemark: URLs[%d] is not an address such as http://10.0.0.1:8080", i)
		}
		if node.User != nil {
			return nil, fmt.Errorf("tidemark: URLs[%d] must not contain credentials; set APIKey", i)
		}
		nodes[i] = strings.TrimRight(node.String(), "/")
	}
	return nodes, nil
}

func newTransport(config Config) (*http.Transport, error) {
	tlsConfig := cmp.Or(config.TLS.Clone(), &tls.Config{})
	if config.CAFile != "" {
		pem, err := os.ReadFile(config.CAFile)
		if err != nil {
			return nil, fmt.Errorf("tidemark: reading CAFile: %w", err)
		}
		tlsConfig.RootCAs = x509.NewCertPool()
		if !tlsConfig.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("tidemark: CAFile %s has no PEM certificate", config.CAFile)
		}
	}
	// HTTP/2 would put all requests on one connection, so that they would all fail together.
	tlsConfig.NextProtos = []string{"http/1.1"}
	return &http.Transport{
		Proxy:               http.ProxyFromEnvironment,
		DialContext:         (&net.Dialer{Timeout: 2 * time.Second}).DialContext,
		TLSClientConfig:     tlsConfig,
		TLSHandshakeTimeout: 10 * time.Second,
		MaxIdleConnsPerHost: 64,
		IdleConnTimeout:     30 * time.Second,
	}, nil
}
