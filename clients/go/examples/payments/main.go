// Payments charges for an order and prints its invoice number. It is safe to run again.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"

	"tidemark.invalid/tidemark"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: payments ORDER")
	}
	ctx, order := context.Background(), os.Args[1]
	refundURL := cmp.Or(os.Getenv("REFUND_URL"), "http://127.0.0.1:9000/refund")
	urls := strings.Split(os.Getenv("TIDEMARK_ENDPOINTS"), ",")
	client, err := tidemark.NewClient(tidemark.Config{URLs: urls, APIKey: os.Getenv("TIDEMARK_API_KEY")})
	if err != nil {
		log.Fatal(err)
	}

	req := tidemark.TransactionRequest{ID: order, Reserve: []tidemark.Reservation{{Namespace: "invoices"}}}
	tx, err := client.Transact(ctx, req, func(tx tidemark.Transaction) error {
		if _, err := client.AddCompensation(ctx, tx, refundURL, map[string]string{"order": order}); err != nil {
			return err
		}
		// Charge the card here, with the compensation's ID as the provider's idempotency key.
		fmt.Println("charged", order)
		return nil
	})
	switch {
	case errors.Is(err, tidemark.ErrOutcomeUnknown):
		log.Fatalf("%s may be committed, so don't refund it; run this again: %v", order, err)
	case err != nil:
		log.Fatal(err)
	}
	fmt.Println(tx.IDs("invoices")[0])
}
