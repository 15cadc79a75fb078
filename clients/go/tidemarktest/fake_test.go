package tidemarktest

import (
	"errors"
	"reflect"
	"testing"

	"tidemark.invalid/tidemark"
)

var order = tidemark.TransactionRequest{ID: "order", Reserve: []tidemark.Reservation{{Namespace: "invoices"}}}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func code(_ any, err error) tidemark.Code { return tidemark.CodeOf(err) }

func wantEqual[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %#v, want %#v", got, want)
	}
}

func TestKeysAndRefsRepeatTheirIDs(t *testing.T) {
	ctx, client := t.Context(), NewFake().Client()
	req := tidemark.GenerateRequest{Namespace: "invoices", Count: 2, IdempotencyKey: "key"}
	for range 2 {
		wantEqual(t, must(client.GenerateWith(ctx, req)).IDs, []string{"1", "2"})
		wantEqual(t, must(client.GenerateFor(ctx, "invoices", "a/../ü")), "3")
		wantEqual(t, must(client.CancelDocument(ctx, "invoices", "a/../ü", "")).ID, "3")
	}
	req.Count = 3
	wantEqual(t, code(client.GenerateWith(ctx, req)), tidemark.CodeIdempotencyKeyReused)
}

func TestTheOnlyFormatIsUUID(t *testing.T) {
	ctx, client := t.Context(), NewFake().Client()
	wantEqual(t, len(must(client.Generate(ctx, "default"))), 36)
	wantEqual(t, code(client.GenerateWith(ctx, tidemark.GenerateRequest{Format: "ulid"})), tidemark.CodeUnknownFeature)
}

func TestASecondWorkerDoesNotVoidTheFirst(t *testing.T) {
	ctx, client := t.Context(), NewFake().Client()
	first := must(client.Begin(ctx, order))
	_, _ = client.Transact(ctx, order, func(tidemark.Transaction) error { return errors.New("duplicate") })
	wantEqual(t, must(client.Commit(ctx, first)).IDs("invoices"), []string{"1"})
}

func TestCancellingTheOnlyDocumentCancelsItsTransaction(t *testing.T) {
	ctx, client := t.Context(), NewFake().Client()
	req := tidemark.TransactionRequest{Reserve: order.Reserve, IdempotencyKey: "key"}
	must(client.Commit(ctx, must(client.Begin(ctx, req))))
	must(client.CancelDocumentByID(ctx, "invoices", "1", ""))
	wantEqual(t, must(client.Begin(ctx, req)).State, tidemark.TransactionCancelled)
}

func TestACancelledCorrectionIsMarkedAtItsOriginal(t *testing.T) {
	ctx, client := t.Context(), NewFake().Client()
	must(client.GenerateFor(ctx, "invoices", "order"))
	for _, namespace := range []string{"credits", "refunds"} {
		req := tidemark.GenerateRequest{Namespace: namespace, Ref: "a", Corrects: "1", CorrectsNamespace: "invoices"}
		must(client.GenerateWith(ctx, req))
	}
	must(client.CancelDocument(ctx, "refunds", "a", ""))
	wantEqual(t, must(client.CancelDocument(ctx, "invoices", "order", "")).Corrections, []tidemark.Correction{
		{ID: "1", Namespace: "credits", State: tidemark.DocumentIssued},
		{ID: "1", Namespace: "refunds", State: tidemark.DocumentCancelled},
	})
}

func TestAnExpiredAttemptIsCompensatedAndLockedOut(t *testing.T) {
	fake := NewFake()
	ctx, client := t.Context(), fake.Client()
	stalled := must(client.Begin(ctx, order))
	for range 2 {
		must(client.AddCompensation(ctx, stalled, "https://shop.example/undo", []int{1}))
	}
	wantEqual(t, fake.Expire(order.ID), true)
	next := must(client.Begin(ctx, order))
	wantEqual(t, code(client.Commit(ctx, stalled)), tidemark.CodeTransactionEnded)
	wantEqual(t, code(client.Commit(ctx, tidemark.Transaction{ID: order.ID})), tidemark.CodeTransactionEnded)
	must(client.Commit(ctx, next))
	wantEqual(t, fake.Compensations(), []Compensation{{"cp_1", "order", "https://shop.example/undo", "[1]", true}})
}

func TestAHolderHasNoControlCharacters(t *testing.T) {
	req := tidemark.LeaseRequest{Name: "job", Holder: "host\n"}
	wantEqual(t, code(NewFake().Client().AcquireLease(t.Context(), req)), tidemark.CodeRequestInvalid)
}

func TestALeaseHasOneHolderAtATime(t *testing.T) {
	ctx, client, job := t.Context(), NewFake().Client(), tidemark.LeaseRequest{Name: "job"}
	for i := range int64(2) {
		lease := must(client.AcquireLease(ctx, job))
		wantEqual(t, lease.Token(), i+1)
		wantEqual(t, code(client.AcquireLease(ctx, job)), tidemark.CodeLeaseHeld)
		wantEqual(t, lease.Release(), nil)
	}
}
