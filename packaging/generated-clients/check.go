// Calls a node through the generated Go client. Run by packaging/check-generated-clients.
package main

import (
	"context"
	"encoding/json"
	"log"
	"net/http"
	"os"

	"example.com/generated/tidemark"
)

func must[T any](result T, _ *http.Response, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return result
}

func expect[T comparable](got, want T) {
	if got != want {
		log.Panicf("got %v, want %v", got, want)
	}
}

func main() {
	config := tidemark.NewConfiguration()
	config.Servers = tidemark.ServerConfigurations{{URL: os.Args[1]}}
	client := tidemark.NewAPIClient(config)
	ctx := context.Background()

	request := tidemark.GenerateRequest{}
	request.SetNamespace("go")
	request.SetRef("order-1")
	expect(must(client.IDsAPI.GenerateIds(ctx).GenerateRequest(request).Execute()).GetId(), "INV-001")

	reason := tidemark.Reason{}
	reason.SetReason("sent back")
	must(client.IDsAPI.CancelDocument(ctx, "go", "order-1").Reason(reason).Execute())
	documents := must(client.IDsAPI.ListDocuments(ctx, "go").Execute()).GetDocuments()
	expect(len(documents), 1)
	expect(documents[0].GetState(), "cancelled")

	gaps := must(client.NamespacesAPI.ListGaps(ctx, "go").Execute()).GetGaps()
	expect(len(gaps), 1)
	expect(gaps[0].GetReason(), "sent back")

	// The client sends an omitted body as null.
	expect(len(must(client.IDsAPI.GenerateIds(ctx).Execute()).GetId()), 36)
	transaction := must(client.TransactionsAPI.OpenTransaction(ctx).Execute())
	expect(tidemark.TransactionState(transaction.GetState()), tidemark.TRANSACTION_OPEN)
	expect(tidemark.PROBLEM_LEASE_HELD, "lease_held")

	// A response of a later release.
	transaction.SetState("paused")
	transaction.AdditionalProperties["new_field"] = 1
	response, err := json.Marshal(transaction)
	expect(err, nil)
	var later tidemark.Transaction
	expect(json.Unmarshal(response, &later), nil)
	expect(later.GetState(), "paused")
}
