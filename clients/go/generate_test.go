package tidemark

import (
	"errors"
	"testing"
)

func TestABatchIsOneAuthenticatedRequest(t *testing.T) {
	client, cluster := start(t, ok(`{"ids":["1","2"],"novel":true}`))
	ids, err := client.GenerateBatch(t.Context(), "orders", 2)
	wantError(t, err, nil)
	wantEqual(t, ids, []string{"1", "2"})
	cluster.wantRequests(t, `POST /v1/generate {"namespace":"orders","count":2}`)
	wantEqual(t, cluster.requests()[0].header.Get("Authorization"), "Bearer tmk_test")
}

func TestAGaplessSequenceGetsOneKeyForAllAttempts(t *testing.T) {
	client, cluster := start(t, refusal(400, CodeIdempotencyKeyRequired), reply(502, ""), outage)
	_, err := client.Generate(t.Context(), "invoices")
	var failure *Error
	if !errors.As(err, &failure) || failure.IdempotencyKey == "" {
		t.Fatalf("error %v carries no key", err)
	}
	var keys []string
	for _, req := range cluster.requests() {
		keys = append(keys, req.header.Get("Idempotency-Key"))
	}
	wantEqual(t, keys, []string{"", failure.IdempotencyKey, failure.IdempotencyKey})
}

func TestNoSeriesIsAnEmptyListAndNeverGetsAnID(t *testing.T) {
	client, cluster := start(t, ok(`{"ids":["1"]}`))
	_, err := client.NextInEachSeries(t.Context(), "chat", nil, "")
	wantFailure(t, err, ErrOutcomeUnknown, CodeNoAnswer)
	cluster.wantRequests(t, `POST /v1/generate {"namespace":"chat","series":[]}`)
}

func TestACancelledDocumentIsReported(t *testing.T) {
	client, _ := start(t, ok(`{"id":"1","state":"cancelled"}`))
	generated, err := client.GenerateWith(t.Context(), GenerateRequest{Namespace: "invoices", Ref: "a"})
	wantError(t, err, nil)
	wantEqual(t, generated, Generated{IDs: []string{"1"}, Cancelled: true})
}

func TestArgumentsThatEncodingWouldChangeAreNotSent(t *testing.T) {
	client, cluster := start(t, drop)
	ctx := t.Context()
	wantInvalid := func(_ any, err error) {
		t.Helper()
		wantFailure(t, err, ErrRefused, CodeRequestInvalid)
	}
	wantInvalid(client.Generate(ctx, ""))
	wantInvalid(client.GenerateBatch(ctx, "orders", 0))
	wantInvalid(client.GenerateFor(ctx, "orders", ""))
	wantInvalid(client.GenerateFor(ctx, "orders", "M\xfcller"))
	wantInvalid(client.GenerateWith(ctx, GenerateRequest{Namespace: "orders", IdempotencyKey: "a\n"}))
	wantInvalid(client.GenerateWith(ctx, GenerateRequest{Namespace: "chat", Series: "M\xfcller"}))
	wantInvalid(client.NextInSeries(ctx, "chat", "M\xfcller", ""))
	wantInvalid(client.NextInSeries(ctx, "", "a", ""))
	wantInvalid(client.CancelDocument(ctx, "invoices", "", ""))
	wantInvalid(client.Commit(ctx, Transaction{}))
	wantInvalid(client.AcquireLease(ctx, LeaseRequest{}))
	cluster.wantRequests(t)
}
