package tidemark

import (
	"context"
	"crypto/rand"
	"unicode/utf8"
)

// A GenerateRequest asks for IDs. It needs either Namespace or Format.
type GenerateRequest struct {
	// Namespace selects the rule that the IDs follow.
	Namespace string `json:"namespace,omitempty"`
	// Format is a kind of ID that needs no namespace, such as "uuid7" or "ulid".
	Format string `json:"format,omitempty"`
	// Count is the number of IDs: 1 by default, at most 10,000.
	Count int `json:"count,omitempty"`
	// Ref is your name for a document. The same ref always gets the same ID.
	Ref string `json:"ref,omitempty"`
	// Date is the document date, such as "2026-11-30". It selects the period.
	Date string `json:"date,omitempty"`
	// Series is the customer or branch that the template prints as {series}.
	// For unprinted series, see also [Client.NextInSeries].
	Series string `json:"series,omitempty"`
	// Corrects is the ID of the document that this one corrects, as a credit note does.
	Corrects string `json:"corrects,omitempty"`
	// CorrectsNamespace is the namespace of that document, if it is another one.
	CorrectsNamespace string `json:"corrects_namespace,omitempty"`
	// IdempotencyKey makes a repeated request return the same IDs for a day. For a gapless sequence,
	// the default is a random key, which an [Error] carries.
	IdempotencyKey string `json:"-"`
}

// Generated is the result of a [GenerateRequest].
type Generated struct {
	// IDs has at least one ID.
	IDs []string
	// Cancelled reports whether the ref belongs to a cancelled document.
	Cancelled bool
}

type generateResponse struct {
	ID       string        `json:"id"`
	IDs      []string      `json:"ids"`
	State    DocumentState `json:"state"`
	Warnings []string      `json:"warnings"`
}

func (r generateResponse) complete() bool { return r.ID != "" || len(r.IDs) > 0 }

// Generate returns a new ID.
func (c *Client) Generate(ctx context.Context, namespace string) (string, error) {
	return firstID(c.GenerateWith(ctx, GenerateRequest{Namespace: namespace}))
}

// GenerateBatch returns count new IDs, from 1 to 10,000.
func (c *Client) GenerateBatch(ctx context.Context, namespace string, count int) ([]string, error) {
	if count < 1 {
		return nil, refused(CodeRequestInvalid, "count must be at least 1, not %d", count)
	}
	generated, err := c.GenerateWith(ctx, GenerateRequest{Namespace: namespace, Count: count})
	return generated.IDs, err
}

// GenerateFor returns the ID of the document that you call ref, and assigns one on the first call.
// It also returns the ID of a cancelled document; [Client.GenerateWith] reports that state.
func (c *Client) GenerateFor(ctx context.Context, namespace, ref string) (string, error) {
	if ref == "" {
		return "", refused(CodeRequestInvalid, "ref must not be empty")
	}
	return firstID(c.GenerateWith(ctx, GenerateRequest{Namespace: namespace, Ref: ref}))
}

// GenerateWith returns the IDs for a request with any options.
func (c *Client) GenerateWith(ctx context.Context, req GenerateRequest) (Generated, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	generated, err := c.generate(ctx, req)
	// A key costs a disk write, so only the sequences that require one get it.
	if CodeOf(err) == CodeIdempotencyKeyRequired && req.IdempotencyKey == "" {
		req.IdempotencyKey = rand.Text()
		return c.generate(ctx, req)
	}
	return generated, err
}

func (c *Client) generate(ctx context.Context, req GenerateRequest) (Generated, error) {
	if req.Namespace == "" && req.Format == "" {
		return Generated{}, refused(CodeRequestInvalid, "namespace must not be empty")
	}
	// encoding/json would replace the invalid bytes, so two refs could share an ID.
	if !utf8.ValidString(req.Ref) || !utf8.ValidString(req.Series) {
		return Generated{}, refused(CodeRequestInvalid, "ref %q or series %q is not valid UTF-8", req.Ref, req.Series)
	}
	httpReq := post("/v1/generate", req)
	httpReq.idempotencyKey = req.IdempotencyKey
	httpReq.plain = req.Ref == "" && req.IdempotencyKey == ""
	resp, err := call[generateResponse](ctx, c, httpReq)
	if err != nil {
		return Generated{}, err
	}
	c.warn(ctx, resp.Warnings)
	if len(resp.IDs) == 0 {
		resp.IDs = []string{resp.ID}
	}
	return Generated{IDs: resp.IDs, Cancelled: resp.State == DocumentCancelled}, nil
}

func firstID(generated Generated, err error) (string, error) {
	if err != nil {
		return "", err
	}
	return generated.IDs[0], nil
}
