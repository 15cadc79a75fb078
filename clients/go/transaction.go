package tidemark

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"time"
)

// A TransactionState says whether and how a transaction has ended. Newer nodes may add states.
type TransactionState string

// The states of a transaction.
const (
	TransactionOpen      TransactionState = "open"
	TransactionCommitted TransactionState = "committed"
	TransactionVoided    TransactionState = "voided"
	TransactionExpired   TransactionState = "expired"

	// TransactionCancelled means that it was committed, and its documents were cancelled later.
	TransactionCancelled TransactionState = "cancelled"
	// TransactionUnknown means that it was open in a restored backup. An operator must resolve it.
	TransactionUnknown TransactionState = "unknown"
)

// NumberAt says when a reservation gets its IDs.
type NumberAt string

const (
	// NumberAtCommit is the default. An aborted transaction leaves no gap.
	NumberAtCommit NumberAt = "commit"
	// NumberAtReserve assigns the IDs on opening. An aborted transaction leaves a recorded gap.
	NumberAtReserve NumberAt = "reserve"
)

// A Reservation asks for IDs of one namespace. Only Namespace is required; [GenerateRequest]
// describes the other fields.
type Reservation struct {
	Namespace         string   `json:"namespace"`
	Count             int      `json:"count,omitempty"`
	NumberAt          NumberAt `json:"number_at,omitempty"`
	Date              string   `json:"date,omitempty"`
	Series            string   `json:"series,omitempty"`
	Corrects          string   `json:"corrects,omitempty"`
	CorrectsNamespace string   `json:"corrects_namespace,omitempty"`
}

// Reserved is a reservation with its IDs, which are empty until they are assigned.
type Reserved struct {
	Reservation

	Period string   `json:"period"`
	IDs    []string `json:"ids"`
}

// A TransactionRequest opens a transaction. All fields are optional.
type TransactionRequest struct {
	// ID is your name for the transaction, such as an order's ID, so that a retry finds it again.
	// It has up to 64 letters, digits, dots, dashes or underscores. If empty, an ID is generated.
	ID string
	// Reserve has up to 16 items. The transaction gets all their IDs or none.
	Reserve []Reservation
	// TTL is how long it may stay open, rounded up to seconds. The default is 15 minutes.
	TTL time.Duration
	// Ref is a note. It doesn't bind an ID to a document.
	Ref string
	// IdempotencyKey identifies a request that has no ID. The default is a random key.
	IdempotencyKey string
}

// A Transaction is the status that one response reported. Absent fields have their zero value.
type Transaction struct {
	ID        string           `json:"id"`
	State     TransactionState `json:"state"`
	Ref       string           `json:"ref"`
	Reason    string           `json:"reason"`
	OpenedAt  time.Time        `json:"opened_at"`
	ExpiresAt time.Time        `json:"expires_at"`
	EndedAt   time.Time        `json:"ended_at"`
	Reserved  []Reserved       `json:"reserved"`

	// Attempt changes when an expired transaction is reopened, which locks out a stalled worker.
	Attempt string `json:"attempt"`
}

// IDs returns the transaction's IDs in a namespace. It is empty until they are assigned.
func (t Transaction) IDs(namespace string) []string {
	var ids []string
	for _, item := range t.Reserved {
		if item.Namespace == namespace {
			ids = append(ids, item.IDs...)
		}
	}
	return ids
}

// Transact opens a transaction, runs body once, and commits. If body returns an error or panics,
// Transact voids the transaction, which is final, and passes on that failure. A failed void is logged.
//
// In these cases the transaction stays open instead, until a retry commits it or it expires:
//   - ctx is done by the time body ends, even if body succeeded.
//   - The failure is or wraps an [Error], [ErrLeaseLost] or [context.Canceled].
//   - The transaction was opened more than once, so another worker may be running body.
//
// Transact skips body if the transaction has already ended. It returns a committed one without an
// error, and refuses any other with [CodeTransactionEnded]. It does run body again for one that has
// expired or is still open, so the steps in body must be idempotent, even if they overlap.
//
// A failed commit is never followed by a void. After [ErrOutcomeUnknown], undo nothing, and repeat
// the call with the same ID. Along with an error, Transact returns the status from the opening, if
// that succeeded. If the request had no ID, pass that status to [Client.Commit] instead.
func (c *Client) Transact(ctx context.Context, req TransactionRequest, body func(Transaction) error) (Transaction, error) {
	tx, err := c.Begin(ctx, req)
	if err != nil || tx.State == TransactionCommitted {
		return tx, err
	}
	if tx.State != TransactionOpen {
		return tx, refused(CodeTransactionEnded, "transaction %s is %s", tx.ID, tx.State)
	}

	if err := c.runBody(ctx, tx, body); err != nil {
		return tx, err
	}
	if err := ctx.Err(); err != nil {
		return tx, err
	}
	committed, err := c.Commit(ctx, tx)
	if err != nil {
		return tx, err
	}
	return committed, nil
}

// runBody voids tx if the application's own code fails.
func (c *Client) runBody(ctx context.Context, tx Transaction, body func(Transaction) error) (err error) {
	succeeded := false
	defer func() {
		panicked := recover()
		if cause, ok := panicked.(error); ok {
			err = cause
		}
		if !succeeded && !interrupted(ctx, err) {
			c.abort(context.WithoutCancel(ctx), tx)
		}
		if panicked != nil {
			panic(panicked)
		}
	}()
	err = body(tx)
	succeeded = err == nil
	return err
}

// interrupted reports whether a cancellation or the client itself made a body fail.
func interrupted(ctx context.Context, err error) bool {
	// A socket that shares the deadline can time out before ctx does.
	if deadline, ok := ctx.Deadline(); ok && !time.Now().Before(deadline) {
		return true
	}
	var failure *Error
	return ctx.Err() != nil || errors.Is(err, context.Canceled) ||
		errors.Is(err, ErrLeaseLost) || errors.As(err, &failure)
}

func (c *Client) abort(ctx context.Context, tx Transaction) {
	// The reason omits the body's error, which may contain personal data.
	req := endRequest(tx, "/void", "the application aborted the transaction")
	req.unlessShared = true
	if _, err := c.transactionCall(ctx, req); err != nil {
		c.logger.WarnContext(ctx, "tidemark: voiding failed", "transaction", tx.ID, "error", err)
	}
}

// Begin opens a transaction, or returns the existing one, which may have ended: check its state.
// Prefer [Client.Transact] unless the transaction outlives the function.
func (c *Client) Begin(ctx context.Context, req TransactionRequest) (Transaction, error) {
	body := struct {
		Reserve []Reservation `json:"reserve,omitempty"`
		TTL     string        `json:"ttl,omitempty"`
		Ref     string        `json:"ref,omitempty"`
	}{req.Reserve, formatTTL(req.TTL), req.Ref}
	if req.ID != "" {
		return c.transactionCall(ctx, put(transactionPath(req.ID), body))
	}
	httpReq := post("/v1/transactions", body)
	httpReq.idempotencyKey = cmp.Or(req.IdempotencyKey, rand.Text())
	return c.transactionCall(ctx, httpReq)
}

// Commit commits tx and assigns its IDs. It reads only tx.ID and tx.Attempt, and is safe to repeat.
func (c *Client) Commit(ctx context.Context, tx Transaction) (Transaction, error) {
	return c.transactionCall(ctx, endRequest(tx, "/commit", ""))
}

// Void aborts tx and starts its compensations. It reads only tx.ID and tx.Attempt, and is safe to
// repeat. It is final, even if another worker has opened tx too.
func (c *Client) Void(ctx context.Context, tx Transaction, reason string) (Transaction, error) {
	return c.transactionCall(ctx, endRequest(tx, "/void", reason))
}

// CancelTransaction cancels the documents of a committed transaction. It calls no compensation.
func (c *Client) CancelTransaction(ctx context.Context, id, reason string) (Transaction, error) {
	return c.transactionCall(ctx, endRequest(Transaction{ID: id}, "/cancel", reason))
}

// FindTransaction looks up a transaction.
func (c *Client) FindTransaction(ctx context.Context, id string) (tx Transaction, found bool, err error) {
	tx, err = c.transactionCall(ctx, get(transactionPath(id)))
	if CodeOf(err) == CodeTransactionNotFound {
		return tx, false, nil
	}
	return tx, err == nil, err
}

func endRequest(tx Transaction, action, reason string) request {
	body := struct {
		Attempt string `json:"attempt,omitempty"`
		Reason  string `json:"reason,omitempty"`
	}{tx.Attempt, reason}
	return post(transactionPath(tx.ID)+action, body)
}

type transactionResponse struct {
	Transaction

	Warnings []string `json:"warnings"`
}

func (r transactionResponse) complete() bool { return r.ID != "" && r.State != "" }

func (c *Client) transactionCall(ctx context.Context, req request) (Transaction, error) {
	resp, err := call[transactionResponse](ctx, c, req)
	if err != nil {
		return Transaction{}, err
	}
	c.warn(ctx, resp.Warnings)
	return resp.Transaction, nil
}

func transactionPath(id string) string {
	return "/v1/transactions/" + segment(id)
}
