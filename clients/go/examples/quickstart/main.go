package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"tidemark.invalid/tidemark"
)

func main() {
	urls := strings.Split(os.Getenv("TIDEMARK_ENDPOINTS"), ",")
	client, err := tidemark.NewClient(tidemark.Config{URLs: urls, APIKey: os.Getenv("TIDEMARK_API_KEY")})
	if err != nil {
		log.Fatal(err)
	}
	number, err := client.GenerateFor(context.Background(), "invoices", "order-8800")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(number) // The same number on every run.
}
