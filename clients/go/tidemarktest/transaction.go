package tidemarktest

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

var transactionID = regexp.MustCompile(`^[\w.-]{1,64}$`)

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
	var all []Compensation
	for _, compensation := range f.compensations {
		all = append(all, *compensation)
	}
	return all
}

// Expire ends a transaction as if its TTL had passed, and reports whether it was open.
// The fake's transactions never expire otherwise.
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

// A transaction is the latest attempt under an ID.
type transaction struct {
	tidemark.Transaction

	shared        bool
	reopened      bool
	documents     []*tidemark.Document
	compensations []*Compensation
}

func (tx *transaction) abort(state tidemark.TransactionState, reason string) {
	tx.State, tx.Reason, tx.EndedAt = state, reason, time.Now().UTC()
	for _, compensation := range tx.compensations {
		compensation.Due = true
	}
}

func (f *Fake) cancel(tx *transaction, reason string) {
	tx.State, tx.Reason = tidemark.TransactionCancelled, reason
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
	id := cmp.Or(r.PathValue("id"), fmt.Sprintf("tx_%.13x", sha256.Sum256([]byte(r.Header.Get("Idempotency-Key")))))
	if !transactionID.MatchString(id) {
		return nil, invalid("a transaction's ID has 1 to 64 letters, digits, dots, dashes or underscores")
	}
	ttl, err := time.ParseDuration(cmp.Or(req.TTL, "15m"))
	if err != nil || ttl <= 0 {
		return nil, invalid("ttl must be positive")
	}
	if len(req.Reserve) > 16 {
		return nil, invalid("a transaction has at most 16 items")
	}
	for i, item := range req.Reserve {
		item.Count, item.NumberAt = cmp.Or(item.Count, 1), cmp.Or(item.NumberAt, tidemark.NumberAtCommit)
		if failure := f.validate(item.Reservation, true); failure != nil {
			return nil, failure
		}
		req.Reserve[i] = item
	}
	if tx := f.transactions[id]; tx != nil && tx.State != tidemark.TransactionExpired {
		tx.shared = true
		return tx, nil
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
	if failure != nil {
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
	tx.State, tx.EndedAt = tidemark.TransactionCommitted, time.Now().UTC()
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
	// A void may precede the opening.
	if id := r.PathValue("id"); f.transactions[id] == nil && req.Attempt == "" {
		f.transactions[id] = &transaction{Transaction: tidemark.Transaction{ID: id, State: tidemark.TransactionOpen}}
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
	if failure != nil {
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
	for _, earlier := range tx.compensations {
		if earlier.URL == req.URL && earlier.Body == body {
			return object{"id": earlier.ID}, nil
		}
	}
	added := &Compensation{ID: fmt.Sprintf("cp_%d", len(f.compensations)+1), Transaction: tx.ID, URL: req.URL, Body: body}
	tx.compensations = append(tx.compensations, added)
	f.compensations = append(f.compensations, added)
	return object{"id": added.ID}, nil
}
