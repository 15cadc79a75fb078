package tidemark

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const responseBytesMax = 64 << 20

// Sent by a node that isn't upgraded yet. The node that returned the attempt does accept it.
const attemptUnsupported = "attempt is not a field of this request"

// A request is safe to retry: it is idempotent, or at worst burns IDs.
type request struct {
	method         string
	path           string
	body           any
	idempotencyKey string
	plain          bool // A request for IDs without a ref or a key, or a POST that only reads.
	unlessShared   bool // A void that spares an attempt which was opened more than once.
	credential     string
}

// durable reports whether the request goes through the Raft log, and so is fastest on the leader.
func (r request) durable() bool {
	return r.method != http.MethodGet && !r.plain
}

// encode validates the request and returns its body, or nil if it has none.
func (r request) encode() ([]byte, error) {
	// Without one of its segments, a path could match another route.
	if strings.Contains(r.path+"/", "//") {
		return nil, fmt.Errorf("a name, ref or ID is empty in %s", r.path)
	}
	if !isVisibleASCII(r.idempotencyKey) {
		return nil, fmt.Errorf("idempotency key %q is not visible ASCII", r.idempotencyKey)
	}
	if r.body == nil {
		return nil, nil
	}
	return json.Marshal(r.body)
}

func get(path string) request {
	return request{method: http.MethodGet, path: path}
}

func post(path string, body any) request {
	return request{method: http.MethodPost, path: path, body: body}
}

func put(path string, body any) request {
	return request{method: http.MethodPut, path: path, body: body}
}

// A response is the body of a 2xx.
type response interface {
	// complete reports whether the required fields are present, which encoding/json doesn't check.
	complete() bool
}

// attempt sends a request to one node.
func attempt[T response](ctx context.Context, c *Client, node string, req request, body []byte) (*T, *Error) {
	// If a reused connection breaks, net/http may send the request again and report only the second
	// result. So neither a dial error nor a refusal proves that nothing happened.
	var connections atomic.Int32
	var traced atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GetConn: func(string) { traced.Store(true) },
		GotConn: func(httptrace.GotConnInfo) { connections.Add(1) },
	})
	start := time.Now()
	resp, content, err := c.roundTrip(ctx, node, req, body)
	if err != nil {
		kind := ErrUnavailable
		// The application's transport may send a request without reporting a connection.
		if connections.Load() > 0 || (c.wrapper != nil && !traced.Load()) {
			kind = ErrOutcomeUnknown
		}
		return nil, noAnswer(kind, fmt.Errorf("%s: %w", node, err))
	}
	if resp.StatusCode/100 != 2 {
		failure := parseProblem(resp, content)
		if connections.Load() > 1 {
			failure.Kind = ErrOutcomeUnknown
		}
		return nil, failure
	}
	var result T
	if json.Unmarshal(content, &result) != nil || !result.complete() {
		return nil, noAnswer(ErrOutcomeUnknown, fmt.Errorf("%s: the response is malformed", node))
	}
	if req.durable() {
		c.leader.observe(node, resp.Header.Get("Tidemark-Leader"), start)
	}
	return &result, nil
}

func (c *Client) roundTrip(ctx context.Context, node string, req request, body []byte) (*http.Response, []byte, error) {
	httpReq, err := http.NewRequestWithContext(ctx, req.method, node+req.path, bytes.NewReader(body))
	if err != nil {
		return nil, nil, err
	}
	httpReq.Header.Set("Accept", "application/json")
	if body != nil {
		httpReq.Header.Set("Content-Type", "application/json")
	}
	if req.credential != "" {
		httpReq.Header.Set("Authorization", "Bearer "+req.credential)
	}
	if req.idempotencyKey != "" {
		httpReq.Header.Set("Idempotency-Key", req.idempotencyKey)
	}
	if req.unlessShared {
		httpReq.Header.Set("Tidemark-Void", "unless-shared")
	}
	resp, err := cmp.Or[http.RoundTripper](c.wrapper, c.transport).RoundTrip(httpReq)
	if err != nil {
		return nil, nil, err
	}
	if resp.Body == nil {
		return resp, nil, nil // http.Client tolerates such transports too.
	}
	defer resp.Body.Close()
	content, err := io.ReadAll(io.LimitReader(resp.Body, responseBytesMax))
	return resp, content, err
}

func parseProblem(resp *http.Response, content []byte) *Error {
	status := resp.StatusCode
	failure := &Error{Kind: ErrRefused, Status: status, RequestID: resp.Header.Get("X-Request-Id")}
	if seconds, err := strconv.ParseUint(resp.Header.Get("Retry-After"), 10, 32); err == nil {
		failure.RetryAfter = time.Duration(seconds) * time.Second
	}

	var problem struct {
		Code      Code   `json:"code"`
		Detail    string `json:"detail"`
		Outcome   string `json:"outcome"`
		Retryable bool   `json:"retryable"`
	}
	if json.Unmarshal(content, &problem) != nil || problem.Code == "" || problem.Outcome == "" {
		failure.Code = Code(fmt.Sprintf("http_%d", status))
		failure.Detail = "the response is not from a Tidemark node"
		if status >= 500 {
			// A proxy can fail after it has forwarded the request.
			failure.Kind, failure.retry = ErrOutcomeUnknown, failOver
		} else if status == http.StatusTooManyRequests {
			// It limits the rate before it forwards anything.
			failure.Kind, failure.retry = ErrUnavailable, retryLater
		}
		return failure
	}

	failure.Code, failure.Detail = problem.Code, problem.Detail
	switch {
	case status == 500, status == 502, status == 503, status == 504, problem.Detail == attemptUnsupported:
		failure.Kind, failure.retry = ErrUnavailable, failOver
	case problem.Retryable && problem.Code != CodeLeaseHeld:
		failure.Kind, failure.retry = ErrUnavailable, retryLater
	}
	if problem.Outcome != "refused" {
		failure.Kind = ErrOutcomeUnknown
	}
	return failure
}

// segment encodes a path segment. Unlike url.PathEscape, it escapes every reserved character.
func segment(text string) string {
	if text == "." || text == ".." {
		return strings.Repeat("%2E", len(text))
	}
	return strings.ReplaceAll(url.QueryEscape(text), "+", "%20")
}

// formatTTL rounds up to whole seconds. It returns "" for zero, which selects the node's default.
func formatTTL(ttl time.Duration) string {
	if ttl == 0 {
		return ""
	}
	return fmt.Sprintf("%ds", (ttl+time.Second-1)/time.Second)
}

func isVisibleASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' })
}
