package tidemarktest_test

import (
	"context"
	"errors"
	"fmt"

	"tidemark.invalid/tidemark"
	"tidemark.invalid/tidemark/tidemarktest"
)

func Example() {
	fake := tidemarktest.NewFake()
	ctx, client := context.Background(), fake.Client()
	fmt.Println(client.GenerateFor(ctx, "invoices", "order-1"))

	_, err := client.Transact(ctx, tidemark.TransactionRequest{ID: "order-2"}, func(tx tidemark.Transaction) error {
		if _, err := client.AddCompensation(ctx, tx, "https://shop.invalid/refund", []byte(`{"order":2}`)); err != nil {
			return err
		}
		return errors.New("out of stock")
	})
	refund := fake.Compensations()[0]
	fmt.Println(err, refund.Body, refund.Due)
	// Output:
	// 1 <nil>
	// out of stock {"order":2} true
}
