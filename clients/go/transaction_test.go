package tidemark

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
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

func TestADisconnectedCallerLeavesTheTransactionOpen(t *testing.T) {
	for _, result := range []error{nil, errors.New("the query was aborted")} {
		client, cluster := start(t, orderIs(TransactionOpen))
		ctx, disconnect := context.WithCancel(t.Context())
		defer disconnect()
		handled := make(chan error, 1)
		shop := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			_, err := client.Transact(r.Context(), order, func(Transaction) error {
				disconnect()
				<-r.Context().Done()
				return result
			})
			handled <- err
		}))
		defer shop.Close()
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, shop.URL, nil)
		wantError(t, err, nil)
		_, _ = shop.Client().Do(req)
		wantError(t, <-handled, cmp.Or(result, context.Canceled))
		cluster.wantRequests(t, openLine)
	}
}

func TestErrorsThatAreNotTheApplicationsLeaveTheTransactionOpen(t *testing.T) {
	for _, cause := range []error{&Error{Kind: ErrOutcomeUnknown}, &Error{Kind: ErrRefused}, ErrLeaseLost, context.Canceled} {
		client, cluster := start(t, orderIs(TransactionOpen))
		wrapped := fmt.Errorf("paying: %w", cause)
		_, err := client.Transact(t.Context(), order, func(Transaction) error { return wrapped })
		wantError(t, err, wrapped)
		func() {
			defer func() { wantEqual[any](t, recover(), wrapped) }()
			_, _ = client.Transact(t.Context(), order, func(Transaction) error { panic(wrapped) })
		}()
		cluster.wantRequests(t, openLine, openLine)
	}
}

func TestOnlyAnAutomaticVoidSparesASharedAttempt(t *testing.T) {
	client, cluster := start(t, orderIs(TransactionOpen))
	tx, _ := client.Transact(t.Context(), order, func(Transaction) error { return errors.New("declined") })
	_, err := client.Void(t.Context(), tx, "")
	wantError(t, err, nil)
	wantEqual(t, cluster.requests()[1].header.Get("Tidemark-Void"), "unless-shared")
	wantEqual(t, cluster.requests()[2].header.Get("Tidemark-Void"), "")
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
