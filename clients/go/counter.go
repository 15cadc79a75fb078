package tidemark

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strconv"
	"time"
	"unicode/utf8"
)

// NextInSeries takes the next number of an unprinted series. See [Client.NextInEachSeries].
func (c *Client) NextInSeries(ctx context.Context, namespace, series, idempotencyKey string) (string, error) {
	ids, err := c.NextInEachSeries(ctx, namespace, []string{series}, idempotencyKey)
	return firstID(Generated{IDs: ids}, err)
}

// NextInEachSeries takes the next number of up to 1,000 unprinted series, all or none, and returns
// them in the same order. A series' name is any text of 1 to 255 characters.
//
// The same idempotencyKey returns the same numbers for a day. If it is empty, the call has a random
// one, which an [Error] carries. So retries skip no number.
func (c *Client) NextInEachSeries(ctx context.Context, namespace string, series []string, idempotencyKey string) ([]string, error) {
	body, err := newSeriesRequest(namespace, series)
	if err != nil {
		return nil, err
	}
	req := post("/v1/generate", body)
	req.idempotencyKey = cmp.Or(idempotencyKey, rand.Text())
	resp, err := call[generateResponse](ctx, c, req)
	if err != nil {
		return nil, err
	}
	if len(resp.IDs) != len(series) {
		failure := noAnswer(ErrOutcomeUnknown, fmt.Errorf("got %d IDs for %d series", len(resp.IDs), len(series)))
		failure.IdempotencyKey = req.idempotencyKey
		return nil, failure
	}
	c.warn(ctx, resp.Warnings)
	return resp.IDs, nil
}

// LastInSeries reads the last numbers of up to 1,000 unprinted series at one moment, by name.
// A series that has issued nothing or is deleted has no entry.
func (c *Client) LastInSeries(ctx context.Context, namespace string, series []string) (map[string]string, error) {
	body, err := newSeriesRequest(namespace, series)
	if err != nil {
		return nil, err
	}
	req := post(seriesPath(namespace)+"read", seriesRequest{Series: body.Series})
	req.plain = true
	resp, err := call[seriesResponse](ctx, c, req)
	if err != nil {
		return nil, err
	}
	last := map[string]string{}
	for _, each := range resp.Series {
		if each.Last != "" {
			last[each.Name] = each.Last
		}
	}
	return last, nil
}

// DeleteSeries erases the name of an unprinted series, if it exists. If the name is used again, it
// continues after its last number.
func (c *Client) DeleteSeries(ctx context.Context, namespace, series string) error {
	// In a path, a proxy could resolve a name such as "..", and would log it.
	body, err := newSeriesRequest(namespace, []string{series})
	if err != nil {
		return err
	}
	_, err = call[deletedResponse](ctx, c, post(seriesPath(namespace)+"delete", seriesRequest{Series: body.Series}))
	return err
}

// Peek reads the number that a counter would issue next, without taking it. It is refused with
// [CodeWrongKind] unless the namespace is a monotonic sequence without a template, a step or series,
// or has the kind timestamp.
func (c *Client) Peek(ctx context.Context, namespace string) (string, error) {
	resp, err := call[counterResponse](ctx, c, get("/v1/namespaces/"+segment(namespace)+"/counter"))
	if err != nil {
		return "", err
	}
	if resp.Next == "" {
		return "", refused(CodeWrongKind, "%s is not a monotonic sequence without a template, a step or series", namespace)
	}
	return resp.Next, nil
}

// TimeOf returns the time that an ID of the kind timestamp carries.
func TimeOf(id string) (time.Time, error) {
	value, err := strconv.ParseUint(id, 10, 63)
	if err != nil {
		return time.Time{}, refused(CodeRequestInvalid, "%q is not an ID of the kind timestamp", id)
	}
	const counterBits = 18
	return time.UnixMilli(int64(value >> counterBits)).UTC(), nil
}

type seriesRequest struct {
	Namespace string   `json:"namespace,omitempty"`
	Series    []string `json:"series"`
}

func newSeriesRequest(namespace string, series []string) (seriesRequest, error) {
	if namespace == "" {
		return seriesRequest{}, refused(CodeRequestInvalid, "namespace must not be empty")
	}
	for _, name := range series {
		// encoding/json would replace the invalid bytes, so two series could share a counter.
		if !utf8.ValidString(name) {
			return seriesRequest{}, refused(CodeRequestInvalid, "series %q is not valid UTF-8", name)
		}
	}
	// A nil slice would be sent as null, which asks for an ID without a series.
	return seriesRequest{namespace, append([]string{}, series...)}, nil
}

type seriesResponse struct {
	Series []struct {
		Name string `json:"name"`
		Last string `json:"last"`
	} `json:"series"`
}

func (r seriesResponse) complete() bool { return len(r.Series) > 0 }

type deletedResponse struct {
	Deleted *int `json:"deleted"`
}

func (r deletedResponse) complete() bool { return r.Deleted != nil }

type counterResponse struct {
	Name string `json:"name"`
	Next string `json:"next"`
}

func (r counterResponse) complete() bool { return r.Name != "" }

func seriesPath(namespace string) string {
	return "/v1/namespaces/" + segment(namespace) + "/series/"
}
