package tidemark

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"
)

const (
	openLine   = `PUT /v1/transactions/order-1 {"reserve":[{"namespace":"invoices"}],"ttl":"2s"}`
	commitLine = `POST /v1/transactions/order-1/commit {"attempt":"7"}`
	voidLine   = `POST /v1/transactions/order-1/void {"attempt":"7","reason":"the application aborted the transaction"}`
)

var order = TransactionRequest{
	ID:      "order-1",
	Reserve: []Reservation{{Namespace: "invoices"}},
	TTL:     1500 * time.Millisecond,
}

func orderIs(state TransactionState) http.HandlerFunc {
	return ok(fmt.Sprintf(`{"id":"order-1","state":%q,"attempt":"7","ended_at":null,
		"reserved":[{"namespace":"invoices","ids":["A-1"]},{"namespace":"other","ids":["B-1"]}]}`, state))
}

func TestTransactCommitsTheAttemptThatItOpened(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen), ok(`{"id":"cp_1"}`), orderIs(TransactionCommitted))
	tx, err := client.Transact(t.Context(), order, func(tx Transaction) error {
		id, err := client.AddCompensation(t.Context(), tx, "http://shop.invalid/undo", []int{1})
		wantEqual(t, id, "cp_1")
		return err
	})
	wantError(t, err, nil)
	wantEqual(t, tx.State, TransactionCommitted)
	wantEqual(t, tx.IDs("invoices"), []string{"A-1"})
	added := `POST /v1/transactions/order-1/compensations {"url":"http://shop.invalid/undo","body":[1],"attempt":"7"}`
	cluster.wantRequests(t, openLine, added, commitLine)
}

func TestTransactSkipsTheBodyOfAnEndedTransaction(t *testing.T) {
	for _, state := range []TransactionState{TransactionCommitted, TransactionVoided, TransactionCancelled, "novel"} {
		t.Run(string(state), func(t *testing.T) {
			client, cluster := start(t, orderIs(state))
			tx, err := client.Transact(t.Context(), order, func(Transaction) error {
				t.Error("the body ran")
				return nil
			})
			if state == TransactionCommitted {
				wantError(t, err, nil)
			} else {
				wantFailure(t, err, ErrRefused, CodeTransactionEnded)
			}
			wantEqual(t, tx.State, state)
			cluster.wantRequests(t, openLine)
		})
	}
}

func TestAFailedVoidDoesNotHideTheErrorOfTheBody(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen), outage)
	declined := errors.New("card declined")
	_, err := client.Transact(t.Context(), order, func(Transaction) error { return declined })
	wantEqual(t, err, declined)
	cluster.wantRequests(t, openLine, voidLine, voidLine)
}

func TestTransactVoidsAfterAPanic(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen), orderIs(TransactionVoided))
	defer func() {
		wantEqual[any](t, recover(), "bug")
		cluster.wantRequests(t, openLine, voidLine)
	}()
	_, _ = client.Transact(t.Context(), order, func(Transaction) error { panic("bug") })
}

func TestTransactVoidsAfterCancellation(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen), orderIs(TransactionVoided))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := client.Transact(ctx, order, func(Transaction) error {
		cancel()
		return nil
	})
	wantError(t, err, context.Canceled)
	cluster.wantRequests(t, openLine, voidLine)
}

func TestAnUnknownCommitIsNeverVoided(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen), drop, outage)
	tx, err := client.Transact(t.Context(), order, func(Transaction) error { return nil })
	wantError(t, err, ErrOutcomeUnknown)
	wantEqual(t, tx.ID, "order-1")
	cluster.wantRequests(t, openLine, commitLine, commitLine)
}

func TestATransactionWithoutAnIDIsOpenedWithOneKey(t *testing.T) {
	client, cluster := start(t, drop, orderIs(TransactionOpen))
	_, err := client.Begin(t.Context(), TransactionRequest{})
	wantError(t, err, nil)
	got := cluster.requests()
	first, second := got[0].header.Get("Idempotency-Key"), got[1].header.Get("Idempotency-Key")
	if first == "" || first != second {
		t.Errorf("the keys were %q and %q", first, second)
	}
}
