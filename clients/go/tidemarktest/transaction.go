package tidemarktest

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

// A Compensation is a registered webhook. The fake never calls it.
type Compensation struct {
	ID, Transaction, URL string
	// Body is the text that the webhook would carry.
	Body string
	// Due reports whether a cluster would call it, because its attempt was voided or has expired.
	Due bool
}

// Compensations returns all compensations in the order of their registration.
func (f *Fake) Compensations() []Compensation {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.expireOverdue()
	var all []Compensation
	for _, compensation := range f.compensations {
		all = append(all, *compensation)
	}
	return all
}

// Expire ends a transaction as if its TTL had passed, and reports whether it was open.
func (f *Fake) Expire(id string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	tx := f.transactions[id]
	if tx == nil || tx.State != tidemark.TransactionOpen {
		return false
	}
	tx.abort(tidemark.TransactionExpired, "")
	return true
}

func (f *Fake) expireOverdue() {
	now := time.Now()
	for _, tx := range f.transactions {
		if tx.State == tidemark.TransactionOpen && !now.Before(tx.ExpiresAt) {
			tx.abort(tidemark.TransactionExpired, "")
		}
	}
}

func (f *Fake) pendingItems() (items []tidemark.Reserved) {
	for _, tx := range f.transactions {
		if tx.State == tidemark.TransactionOpen {
			items = append(items, tx.Reserved...)
		}
	}
	return items
}

// A transaction is the latest attempt under an ID.
type transaction struct {
	tidemark.Transaction

	shared        bool
	reopened      bool
	documents     []*tidemark.Document
	compensations []*Compensation
}

func (tx *transaction) end(state tidemark.TransactionState, reason string) {
	tx.State, tx.Reason, tx.EndedAt, tx.ExpiresAt = state, reason, time.Now().UTC(), time.Time{}
}

func (tx *transaction) abort(state tidemark.TransactionState, reason string) {
	tx.end(state, reason)
	for _, compensation := range tx.compensations {
		compensation.Due = true
	}
}

func (f *Fake) cancel(tx *transaction, reason string) {
	tx.end(tidemark.TransactionCancelled, reason)
	for _, doc := range tx.documents {
		f.markCancelled(doc, reason)
	}
}

func (tx *transaction) require(state tidemark.TransactionState) *problem {
	if tx.State == state {
		return nil
	}
	return refuse(409, tidemark.CodeTransactionEnded, "transaction %s is %s", tx.ID, tx.State)
}

type openRequest struct {
	Reserve  []tidemark.Reserved
	TTL, Ref string
}

func (f *Fake) open(r *http.Request, req openRequest) (*transaction, *problem) {
	key := r.Header.Get("Idempotency-Key")
	id := cmp.Or(r.PathValue("id"), fmt.Sprintf("tx_%.13x", sha256.Sum256([]byte(key))))
	ttl, failure := readTTL(req.TTL, 30)
	failure = cmp.Or(
		failure,
		checkForm("the idempotency key", key, keyForm),
		checkText("ref", req.Ref, 255),
		check(len(req.Reserve) <= 16, "a transaction has at most 16 items"),
	)
	for i := 0; failure == nil && i < len(req.Reserve); i++ {
		req.Reserve[i].Reservation, failure = f.admit(req.Reserve[i].Reservation)
	}
	if failure != nil {
		return nil, failure
	}
	if tx := f.transactions[id]; tx != nil && tx.State != tidemark.TransactionExpired {
		return tx, tx.join(req)
	}
	for i, item := range req.Reserve {
		if failure := f.validateCorrects(item.Reservation, req.Reserve[:i]); failure != nil {
			return nil, failure
		}
	}
	f.serial++
	now := time.Now().UTC()
	tx := &transaction{Transaction: tidemark.Transaction{
		ID:        id,
		State:     tidemark.TransactionOpen,
		Ref:       req.Ref,
		OpenedAt:  now,
		ExpiresAt: now.Add(ttl),
		Reserved:  req.Reserve,
		Attempt:   strconv.Itoa(f.serial),
	}}
	tx.reopened = f.transactions[id] != nil
	f.assignIDs(tx, tidemark.NumberAtReserve)
	f.transactions[id] = tx
	return tx, nil
}

// admit checks an item, and fixes the kind of namespace that its commit will find.
func (f *Fake) admit(item tidemark.Reservation) (tidemark.Reservation, *problem) {
	item, failure := readItem(item, 1000)
	l := line{item.Namespace, item.Series}
	failure = cmp.Or(
		failure,
		checkForm("series", cmp.Or(item.Series, "absent"), labelForm),
		f.validateLine(l, item.Date),
		f.validateDocuments(item.Namespace),
	)
	if failure != nil {
		return item, failure
	}
	if item.Count > 100 && !f.isSequence(item.Namespace) {
		return item, refuse(422, "rule_invalid", "an item has at most 100 IDs of %s", item.Namespace)
	}
	f.kinds[item.Namespace] = f.kindOf(l)
	return item, nil
}

func (tx *transaction) join(req openRequest) *problem {
	if tx.Attempt == "" { // It was voided before it was opened.
		return tx.require(tidemark.TransactionOpen)
	}
	// A retry may have other dates, and may leave out what a document corrects.
	repeats := func(first, retry tidemark.Reserved) bool {
		retry.Date = first.Date
		if retry.Corrects == "" {
			retry.Corrects, retry.CorrectsNamespace = first.Corrects, first.CorrectsNamespace
		}
		return first.Reservation == retry.Reservation
	}
	if tx.Ref != req.Ref || !slices.EqualFunc(tx.Reserved, req.Reserve, repeats) {
		return refuse(422, tidemark.CodeIdempotencyKeyReused, "%s has other items or another ref", tx.ID)
	}
	tx.shared = true
	return nil
}

func (f *Fake) assignIDs(tx *transaction, at tidemark.NumberAt) {
	for i, item := range tx.Reserved {
		if item.NumberAt == at {
			tx.Reserved[i].IDs = f.nextIDs(item.Reservation)
		}
	}
}

// An attemptRequest has the fields of all requests for an existing transaction.
type attemptRequest struct {
	Attempt, Reason, URL string
	Body                 json.RawMessage
}

func (f *Fake) findTransaction(r *http.Request, _ struct{}) (*transaction, *problem) {
	id := r.PathValue("id")
	tx := f.transactions[id]
	if tx == nil {
		return nil, refuse(404, tidemark.CodeTransactionNotFound, "there is no transaction %s", id)
	}
	return tx, nil
}

// ownAttempt returns the latest attempt. The request must name it, unless it is the first.
func (f *Fake) ownAttempt(r *http.Request, req attemptRequest) (*transaction, *problem) {
	tx, failure := f.findTransaction(r, struct{}{})
	if failure = cmp.Or(checkForm("attempt", req.Attempt, attemptForm), failure); failure != nil {
		return nil, failure
	}
	if req.Attempt != tx.Attempt && (req.Attempt != "" || tx.reopened) {
		return nil, refuse(409, tidemark.CodeTransactionEnded, "transaction %s was reopened; send the attempt of your own opening", tx.ID)
	}
	return tx, nil
}

func (f *Fake) commit(r *http.Request, req attemptRequest) (*transaction, *problem) {
	tx, failure := f.ownAttempt(r, req)
	if failure != nil {
		return nil, failure
	}
	if tx.State != tidemark.TransactionOpen {
		return tx, tx.require(tidemark.TransactionCommitted)
	}
	tx.end(tidemark.TransactionCommitted, "")
	f.assignIDs(tx, tidemark.NumberAtCommit)
	for _, item := range tx.Reserved {
		for _, id := range item.IDs {
			doc := f.register(item.Reservation, id)
			doc.Transaction = tx.ID
			tx.documents = append(tx.documents, doc)
		}
	}
	return tx, nil
}

func (f *Fake) void(r *http.Request, req attemptRequest) (*transaction, *problem) {
	if failure := checkWords("reason", req.Reason, 255); failure != nil {
		return nil, failure
	}
	// A void may precede the opening.
	if id := r.PathValue("id"); f.transactions[id] == nil && req.Attempt == "" {
		f.transactions[id] = &transaction{Transaction: tidemark.Transaction{ID: id, State: tidemark.TransactionOpen, OpenedAt: time.Now().UTC()}}
	}
	tx, failure := f.ownAttempt(r, req)
	if failure != nil {
		return nil, failure
	}
	if tx.State != tidemark.TransactionOpen && tx.State != tidemark.TransactionExpired {
		return tx, tx.require(tidemark.TransactionVoided)
	}
	if !tx.shared || r.Header.Get("Tidemark-Void") != "unless-shared" {
		tx.abort(tidemark.TransactionVoided, req.Reason)
	}
	return tx, nil
}

func (f *Fake) cancelTransaction(r *http.Request, req attemptRequest) (*transaction, *problem) {
	tx, failure := f.findTransaction(r, struct{}{})
	if failure = cmp.Or(checkWords("reason", req.Reason, 255), failure); failure != nil {
		return nil, failure
	}
	if tx.State == tidemark.TransactionCommitted {
		f.cancel(tx, req.Reason)
	}
	return tx, tx.require(tidemark.TransactionCancelled)
}

func (f *Fake) addCompensation(r *http.Request, req attemptRequest) (object, *problem) {
	tx, failure := f.ownAttempt(r, req)
	if failure != nil {
		return nil, failure
	}
	if failure := tx.require(tidemark.TransactionOpen); failure != nil {
		return nil, failure
	}
	body := "{}"
	if req.Body != nil && json.Unmarshal(req.Body, &body) != nil {
		body = string(req.Body) // It is not a string, so it is delivered as JSON.
	}
	if failure := checkCompensation(req.URL, body); failure != nil {
		return nil, failure
	}
	for _, earlier := range tx.compensations {
		if earlier.URL == req.URL && earlier.Body == body {
			return object{"id": earlier.ID}, nil
		}
	}
	if len(tx.compensations) == 16 {
		return nil, refuse(429, tidemark.CodeLimitReached, "a transaction has up to 16 compensations")
	}
	added := &Compensation{ID: fmt.Sprintf("cp_%d", len(f.compensations)+1), Transaction: tx.ID, URL: req.URL, Body: body}
	tx.compensations = append(tx.compensations, added)
	f.compensations = append(f.compensations, added)
	return object{"id": added.ID}, nil
}
