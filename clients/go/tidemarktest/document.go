package tidemarktest

import (
	"cmp"
	"net/http"
	"slices"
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
		doc.Corrects, doc.CorrectsNamespace = item.Corrects, cmp.Or(item.CorrectsNamespace, item.Namespace)
		original, _ := f.documentByID(doc.CorrectsNamespace, doc.Corrects)
		correction := tidemark.Correction{ID: id, Namespace: item.Namespace, State: doc.State}
		original.Corrections = append(original.Corrections, correction)
	}
	f.registers[item.Namespace] = append(f.registers[item.Namespace], doc)
	return doc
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
	return f.documentByID(r.PathValue("name"), req.ID)
}

func (f *Fake) cancelDocument(r *http.Request, req documentRequest) (*tidemark.Document, *problem) {
	doc, failure := f.findDocument(r, req)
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
	if doc.Corrects == "" {
		return
	}
	original, _ := f.documentByID(doc.CorrectsNamespace, doc.Corrects)
	for i, correction := range original.Corrections {
		correcting, _ := f.documentByID(correction.Namespace, correction.ID)
		original.Corrections[i].State = correcting.State
	}
}

// listDocuments returns a single page, because the client doesn't expose pages.
func (f *Fake) listDocuments(r *http.Request, _ struct{}) (object, *problem) {
	query := r.URL.Query()
	if query.Has("period") {
		return nil, unsupported("periods")
	}
	matches := func(name, value string) bool { return !query.Has(name) || query.Get(name) == value }
	docs := []*tidemark.Document{}
	for _, doc := range f.registers[r.PathValue("name")] {
		inRange := query.Get("from") <= doc.Date && doc.Date <= cmp.Or(query.Get("to"), doc.Date)
		if inRange && matches("state", string(doc.State)) && matches("series", doc.Series) {
			docs = append(docs, doc)
		}
	}
	if query.Get("order") == "newest" {
		slices.Reverse(docs)
	}
	return object{"documents": docs}, nil
}
