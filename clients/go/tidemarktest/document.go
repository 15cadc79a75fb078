package tidemarktest

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

// register adds a document for a validated item.
func (f *Fake) register(item tidemark.Reservation, id string) *tidemark.Document {
	now := time.Now().UTC()
	doc := &tidemark.Document{
		ID:       id,
		State:    tidemark.DocumentIssued,
		Series:   item.Series,
		Date:     cmp.Or(item.Date, now.Format(time.DateOnly)),
		IssuedAt: now,
	}
	if item.Corrects != "" {
		doc.Corrects, doc.CorrectsNamespace = item.Corrects, item.CorrectsNamespace
		original, _ := f.corrected(item)
		f.originals[doc] = original
		correction := tidemark.Correction{ID: id, Namespace: item.Namespace, State: doc.State}
		original.Corrections = append(original.Corrections, correction)
	}
	f.registers[item.Namespace] = append(f.registers[item.Namespace], doc)
	return doc
}

func (f *Fake) corrected(item tidemark.Reservation) (*tidemark.Document, *problem) {
	return f.documentByID(cmp.Or(item.CorrectsNamespace, item.Namespace), item.Corrects)
}

// validateCorrects also counts the items of open transactions, and the earlier ones of the same request.
func (f *Fake) validateCorrects(item tidemark.Reservation, earlier []tidemark.Reserved) *problem {
	if item.Corrects == "" {
		return nil
	}
	original, failure := f.corrected(item)
	if failure != nil {
		return failure
	}
	known := len(original.Corrections)
	for _, other := range slices.Concat(earlier, f.pendingItems()) {
		if target, _ := f.corrected(other.Reservation); target == original {
			known += other.Count
		}
	}
	if known+item.Count > 100 {
		return refuse(429, tidemark.CodeLimitReached, "%s can have 100 corrections, and has %d", item.Corrects, known)
	}
	return nil
}

func (f *Fake) documentByID(namespace, id string) (*tidemark.Document, *problem) {
	for _, doc := range f.registers[namespace] {
		if doc.ID == id {
			return doc, nil
		}
	}
	return nil, refuse(404, tidemark.CodeDocumentNotFound, "%s has no document %q", namespace, id)
}

func (f *Fake) documentByRef(namespace, ref string) (*tidemark.Document, *problem) {
	for _, doc := range f.registers[namespace] {
		if doc.Ref == ref {
			return doc, nil
		}
	}
	return nil, refuse(404, tidemark.CodeRefNotFound, "%s has no ref %q", namespace, ref)
}

type documentRequest struct{ ID, Reason string }

func (f *Fake) findDocument(r *http.Request, req documentRequest) (*tidemark.Document, *problem) {
	if ref := r.PathValue("ref"); ref != "" {
		return f.documentByRef(r.PathValue("name"), ref)
	}
	if failure := check(req.ID != "" && length(req.ID) <= 200, "id must have 1 to 200 characters"); failure != nil {
		return nil, failure
	}
	return f.documentByID(r.PathValue("name"), printedID(req.ID))
}

func (f *Fake) cancelDocument(r *http.Request, req documentRequest) (*tidemark.Document, *problem) {
	doc, failure := f.findDocument(r, req)
	failure = cmp.Or(checkWords("reason", req.Reason, 255), failure)
	if failure != nil || doc.State == tidemark.DocumentCancelled {
		return doc, failure
	}
	switch tx := f.transactions[doc.Transaction]; {
	case tx == nil:
		f.markCancelled(doc, req.Reason)
	case len(tx.documents) == 1:
		f.cancel(tx, req.Reason)
	default:
		return nil, refuse(409, tidemark.CodePartOfTransaction, "cancel transaction %s instead", tx.ID)
	}
	return doc, nil
}

func (f *Fake) markCancelled(doc *tidemark.Document, reason string) {
	doc.State, doc.Reason, doc.CancelledAt = tidemark.DocumentCancelled, reason, time.Now().UTC()
	original := f.originals[doc]
	if original == nil {
		return
	}
	for i, correction := range original.Corrections {
		correcting, _ := f.documentByID(correction.Namespace, correction.ID)
		original.Corrections[i].State = correcting.State
	}
}

func (f *Fake) validateFilter(namespace string, query url.Values) *problem {
	limit, _ := strconv.Atoi(cmp.Or(query.Get("limit"), "100"))
	from, to := query.Get("from"), query.Get("to")
	failure := cmp.Or(
		check(limit >= 1 && limit <= 1000, "the page size must be from 1 to 1000"),
		check(slices.Contains([]string{"", "issued", "cancelled"}, query.Get("state")), "state must be issued or cancelled"),
		checkDay("from", from),
		checkDay("to", to),
		check(from <= cmp.Or(to, from), "to must not be earlier than from"),
	)
	if query.Has("period") {
		return cmp.Or(failure, unsupported("periods"))
	}
	if query.Has("series") {
		return cmp.Or(failure, f.validateDocuments(namespace), f.validateLine(line{namespace, query.Get("series")}, ""))
	}
	return failure
}

// listDocuments returns a single page, because the client doesn't expose pages.
func (f *Fake) listDocuments(r *http.Request, _ struct{}) (object, *problem) {
	query := r.URL.Query()
	if failure := f.validateFilter(r.PathValue("name"), query); failure != nil {
		return nil, failure
	}
	matches := func(name, value string) bool { return !query.Has(name) || query.Get(name) == value }
	docs := []*tidemark.Document{}
	for _, doc := range f.registers[r.PathValue("name")] {
		day := doc.Date[:len(time.DateOnly)]
		inRange := query.Get("from") <= day && day <= cmp.Or(query.Get("to"), day)
		if inRange && matches("state", string(doc.State)) && matches("series", doc.Series) {
			docs = append(docs, doc)
		}
	}
	if query.Get("order") == "newest" {
		slices.Reverse(docs)
	}
	return object{"documents": docs}, nil
}
