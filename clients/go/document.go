package tidemark

import (
	"context"
	"iter"
	"maps"
	"net/url"
	"strconv"
	"time"
)

// A DocumentState says whether a document is valid. Newer nodes may add states.
type DocumentState string

// The states of a document.
const (
	DocumentIssued    DocumentState = "issued"
	DocumentCancelled DocumentState = "cancelled"
)

// A Document is an entry in a namespace's register. Absent fields have their zero value.
// To correct a document, name it in the Corrects field of a [GenerateRequest] or a [Reservation].
type Document struct {
	ID                string        `json:"id"`
	Ref               string        `json:"ref"`
	Transaction       string        `json:"transaction"`
	State             DocumentState `json:"state"`
	Series            string        `json:"series"`
	Period            string        `json:"period"`
	Date              string        `json:"date"`
	IssuedAt          time.Time     `json:"issued_at"`
	IssuedBy          string        `json:"by"`
	Reason            string        `json:"reason"`
	CancelledAt       time.Time     `json:"cancelled_at"`
	CancelledBy       string        `json:"cancelled_by"`
	Corrects          string        `json:"corrects"`
	CorrectsNamespace string        `json:"corrects_namespace"`
	Corrections       []Correction  `json:"corrections"`
}

// A Correction is a document that corrects another, such as a credit note.
type Correction struct {
	ID        string `json:"id"`
	Namespace string `json:"namespace"`
	// State says whether the correction itself was cancelled.
	State DocumentState `json:"state"`
}

// A DocumentFilter selects documents. The zero value selects all, in the order of issue.
type DocumentFilter struct {
	// Period is a label such as "2026" or "2026-11".
	Period string
	// Series selects one series.
	Series string
	// State selects issued or cancelled documents.
	State DocumentState
	// From and To are inclusive document dates, such as "2026-11-30".
	From, To string
	// NewestFirst reverses the order.
	NewestFirst bool
	// PageSize is the number of documents per request: 100 by default, at most 1,000.
	PageSize int
}

func (f DocumentFilter) query() url.Values {
	query := url.Values{
		"period": {f.Period},
		"series": {f.Series},
		"state":  {string(f.State)},
		"from":   {f.From},
		"to":     {f.To},
	}
	maps.DeleteFunc(query, func(_ string, values []string) bool { return values[0] == "" })
	if f.NewestFirst {
		query.Set("order", "newest")
	}
	if f.PageSize != 0 {
		query.Set("limit", strconv.Itoa(f.PageSize))
	}
	return query
}

// FindDocument looks up the document of a ref.
func (c *Client) FindDocument(ctx context.Context, namespace, ref string) (doc Document, found bool, err error) {
	doc, err = c.documentCall(ctx, get(refPath(namespace, ref)))
	if CodeOf(err) == CodeRefNotFound {
		return doc, false, nil
	}
	return doc, err == nil, err
}

// CancelDocument cancels the document of a ref. It is safe to repeat; the first reason stays.
func (c *Client) CancelDocument(ctx context.Context, namespace, ref, reason string) (Document, error) {
	return c.documentCall(ctx, post(refPath(namespace, ref)+"/cancel", cancelRequest{Reason: reason}))
}

// CancelDocumentByID is like [Client.CancelDocument], but takes the document's printed ID.
func (c *Client) CancelDocumentByID(ctx context.Context, namespace, id, reason string) (Document, error) {
	return c.documentCall(ctx, post(documentsPath(namespace)+"/cancel", cancelRequest{id, reason}))
}

// Documents iterates over a register, and ends after the first error. It fetches pages on demand,
// each within the client's timeout.
func (c *Client) Documents(ctx context.Context, namespace string, filter DocumentFilter) iter.Seq2[Document, error] {
	return func(yield func(Document, error) bool) {
		query := filter.query()
		for {
			page, err := call[documentPage](ctx, c, get(documentsPath(namespace)+"?"+query.Encode()))
			if err != nil {
				yield(Document{}, err)
				return
			}
			for _, doc := range page.Documents {
				if !yield(doc, nil) {
					return
				}
			}
			if page.NextPageToken == "" {
				return
			}
			query.Set("page_token", page.NextPageToken)
		}
	}
}

type cancelRequest struct {
	ID     string `json:"id,omitempty"`
	Reason string `json:"reason,omitempty"`
}

type documentPage struct {
	Documents     []Document `json:"documents"`
	NextPageToken string     `json:"next_page_token"`
}

func (p documentPage) complete() bool { return p.Documents != nil }

type documentResponse struct {
	Document

	// BoundAt is what the routes for refs call IssuedAt.
	BoundAt time.Time `json:"bound_at"`
}

func (r documentResponse) complete() bool { return r.ID != "" }

func (c *Client) documentCall(ctx context.Context, req request) (Document, error) {
	resp, err := call[documentResponse](ctx, c, req)
	if err != nil {
		return Document{}, err
	}
	if resp.IssuedAt.IsZero() {
		resp.IssuedAt = resp.BoundAt
	}
	return resp.Document, nil
}

func documentsPath(namespace string) string {
	return "/v1/namespaces/" + segment(namespace) + "/documents"
}

func refPath(namespace, ref string) string {
	return "/v1/namespaces/" + segment(namespace) + "/refs/" + segment(ref)
}
