// Conformance is the Go client's driver. clients/conformance/README.md describes the protocol.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"tidemark.invalid/tidemark"
	"tidemark.invalid/tidemark/internal/prefetch"
	"tidemark.invalid/tidemark/tidemarktest"
)

var errBody = errors.New("the body failed")

type object = map[string]any

// A command has the fields of all operations.
type command struct {
	Op, ID, Name, Reason, Secret, Body string

	Namespace, Ref, Series, Date, Corrects, Format, Period, From, To string

	URLs          []string
	Tokens        []string
	Names         []string
	Timestamps    []string
	Fake          bool
	Count         int
	Workers       int
	State         tidemark.DocumentState
	Reserve       map[string]int
	Items         []tidemark.Reservation
	Headers       map[string]string
	Compensations []compensation

	APIKey            string `json:"api_key"`
	CAFile            string `json:"ca_file"`
	CorrectsNamespace string `json:"corrects_namespace"`
	DeadlineMillis    int    `json:"deadline_ms"`
	IdempotencyKey    string `json:"idempotency_key"`
	MaxAgeMillis      int    `json:"max_age_ms"`
	PageSize          int    `json:"page_size"`
	TTLSeconds        int    `json:"ttl_s"`

	UnprintedSeries []string `json:"unprinted_series"`
}

type compensation struct {
	URL     string
	Body    any
	RawBody *string `json:"raw_body"`
}

func (c command) ttl() time.Duration { return time.Duration(c.TTLSeconds) * time.Second }

type driver struct {
	input   *json.Decoder
	client  *tidemark.Client
	leases  map[string]*tidemark.Lease
	sources map[string]*tidemark.Prefetcher
}

func main() {
	d := driver{input: json.NewDecoder(os.Stdin), leases: map[string]*tidemark.Lease{}}
	for {
		result, err := d.execute(context.Background(), d.read())
		if err != nil {
			write(object{"error": object{"kind": kind(err), "code": tidemark.CodeOf(err), "message": err.Error()}})
		} else {
			write(object{"ok": result})
		}
	}
}

// read exits at the end of the input.
func (d *driver) read() command {
	var cmd command
	if err := d.input.Decode(&cmd); errors.Is(err, io.EOF) {
		os.Exit(0)
	} else if err != nil {
		log.Fatal(err)
	}
	return cmd
}

func write(line object) {
	if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
		log.Fatal(err)
	}
}

func kind(err error) string {
	var failure *tidemark.Error
	switch {
	case errors.Is(err, errBody):
		return "body"
	case errors.As(err, &failure) && failure.Code == tidemark.CodeRequestInvalid && failure.Status == 0:
		return "invalid"
	case errors.Is(err, tidemark.ErrRefused):
		return "refused"
	case errors.Is(err, tidemark.ErrUnavailable):
		return "unavailable"
	case errors.Is(err, tidemark.ErrOutcomeUnknown):
		return "unknown"
	case errors.Is(err, context.Canceled):
		return "interrupted"
	default:
		return "driver"
	}
}

func (d *driver) execute(ctx context.Context, cmd command) (any, error) {
	switch cmd.Op {
	case "connect":
		return nil, d.connect(cmd)
	case "generate":
		generated, err := d.generate(ctx, cmd)
		return generated.IDs, err
	case "generate_for":
		if cmd.Ref == "" { // In a GenerateRequest, this means that there is no ref.
			return d.client.GenerateFor(ctx, cmd.Namespace, cmd.Ref)
		}
		generated, err := d.generate(ctx, cmd)
		if err != nil {
			return nil, err
		}
		return object{"id": generated.IDs[0], "cancelled": generated.Cancelled}, nil
	case "next_in_series":
		return d.client.NextInSeries(ctx, cmd.Namespace, cmd.Name, cmd.IdempotencyKey)
	case "next_in_each_series":
		return d.client.NextInEachSeries(ctx, cmd.Namespace, cmd.Names, cmd.IdempotencyKey)
	case "last_in_series":
		return d.lastInSeries(ctx, cmd)
	case "delete_series":
		return nil, d.client.DeleteSeries(ctx, cmd.Namespace, cmd.Name)
	case "peek":
		return d.client.Peek(ctx, cmd.Namespace)
	case "time_of":
		at, err := tidemark.TimeOf(cmd.ID)
		return at.UnixMilli(), err
	case "prefetch":
		return d.prefetch(ctx, cmd)
	case "transaction":
		tx, err := d.transact(ctx, cmd)
		return summarize(tx), err
	case "get_transaction":
		tx, found, err := d.client.FindTransaction(ctx, cmd.ID)
		if !found {
			return nil, err
		}
		return summarize(tx), nil
	case "commit_transaction":
		tx, err := d.client.Commit(ctx, tidemark.Transaction{ID: cmd.ID})
		return summarize(tx), err
	case "void_transaction":
		tx, err := d.client.Void(ctx, tidemark.Transaction{ID: cmd.ID}, cmd.Reason)
		return summarize(tx), err
	case "cancel_transaction":
		tx, err := d.client.CancelTransaction(ctx, cmd.ID, cmd.Reason)
		return summarize(tx), err
	case "find_document":
		doc, found, err := d.client.FindDocument(ctx, cmd.Namespace, cmd.Ref)
		if !found {
			return nil, err
		}
		return describe(doc), nil
	case "cancel_document":
		cancel := d.client.CancelDocument
		if cmd.ID != "" {
			cancel = d.client.CancelDocumentByID
		}
		doc, err := cancel(ctx, cmd.Namespace, cmp.Or(cmd.ID, cmd.Ref), cmd.Reason)
		return describe(doc), err
	case "list_documents":
		return d.listDocuments(ctx, cmd)
	case "acquire_lease":
		lease, err := d.client.AcquireLease(ctx, tidemark.LeaseRequest{Name: cmd.Name, TTL: cmd.ttl()})
		if err != nil {
			return nil, err
		}
		d.leases[cmd.Name] = lease
		return object{"token": strconv.FormatInt(lease.Token(), 10)}, nil
	case "lease_held":
		return d.leases[cmd.Name].Held(), nil
	case "release_lease":
		return nil, d.leases[cmd.Name].Release()
	case "verify_webhook":
		header := http.Header{}
		for name, value := range cmd.Headers {
			header.Set(name, value)
		}
		_, err := tidemark.VerifyWebhook(cmd.Secret, header, []byte(cmd.Body))
		return err == nil, nil
	default:
		return nil, fmt.Errorf("unknown op %q", cmd.Op)
	}
}

func (d *driver) connect(cmd command) (err error) {
	d.sources = map[string]*tidemark.Prefetcher{}
	if d.client != nil {
		d.client.CloseIdleConnections()
	}
	if cmd.Fake {
		fake := tidemarktest.NewFake()
		for _, namespace := range cmd.UnprintedSeries {
			fake.WithUnprintedSeries(namespace)
		}
		for _, namespace := range cmd.Timestamps {
			fake.WithTimestamps(namespace)
		}
		d.client = fake.Client()
		return nil
	}
	config := tidemark.Config{
		URLs:    cmd.URLs,
		APIKey:  cmd.APIKey,
		CAFile:  cmd.CAFile,
		Timeout: time.Duration(cmd.DeadlineMillis) * time.Millisecond,
	}
	if len(cmd.Tokens) > 0 {
		var calls atomic.Int64
		config.APIKey = ""
		config.Credentials = func(context.Context) (string, error) {
			return cmd.Tokens[min(int(calls.Add(1)), len(cmd.Tokens))-1], nil
		}
	}
	d.client, err = tidemark.NewClient(config)
	return err
}

func (d *driver) generate(ctx context.Context, cmd command) (tidemark.Generated, error) {
	return d.client.GenerateWith(ctx, tidemark.GenerateRequest{
		Namespace:         cmd.Namespace,
		Format:            cmd.Format,
		Count:             cmd.Count,
		Ref:               cmd.Ref,
		Series:            cmd.Series,
		Date:              cmd.Date,
		Corrects:          cmd.Corrects,
		CorrectsNamespace: cmd.CorrectsNamespace,
		IdempotencyKey:    cmd.IdempotencyKey,
	})
}

func (d *driver) lastInSeries(ctx context.Context, cmd command) ([]any, error) {
	last, err := d.client.LastInSeries(ctx, cmd.Namespace, cmd.Names)
	numbers := make([]any, len(cmd.Names))
	for i, name := range cmd.Names {
		if number, found := last[name]; found {
			numbers[i] = number
		}
	}
	return numbers, err
}

func (d *driver) prefetch(ctx context.Context, cmd command) ([]string, error) {
	if d.sources[cmd.Namespace] == nil {
		prefetch.AgeMax = cmp.Or(time.Duration(cmd.MaxAgeMillis)*time.Millisecond, time.Minute)
		d.sources[cmd.Namespace] = d.client.Prefetch(cmd.Namespace)
	}
	source := d.sources[cmd.Namespace]
	ids := make([]string, cmd.Workers*cmd.Count)
	errs := make([]error, cmd.Workers)
	var workers sync.WaitGroup
	for worker := range cmd.Workers {
		workers.Add(1)
		go func() {
			defer workers.Done()
			for i := 0; i < cmd.Count && errs[worker] == nil; i++ {
				ids[worker*cmd.Count+i], errs[worker] = source.Next(ctx)
			}
		}()
	}
	workers.Wait()
	return ids, cmp.Or(errs...)
}

func (d *driver) transact(ctx context.Context, cmd command) (tidemark.Transaction, error) {
	req := tidemark.TransactionRequest{ID: cmd.ID, TTL: cmd.ttl(), Ref: cmd.Ref, Reserve: cmd.Items, IdempotencyKey: cmd.IdempotencyKey}
	for _, name := range slices.Sorted(maps.Keys(cmd.Reserve)) {
		item := tidemark.Reservation{Namespace: name, Count: cmd.Reserve[name], Date: cmd.Date}
		req.Reserve = append(req.Reserve, item)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	return d.client.Transact(ctx, req, func(tx tidemark.Transaction) error {
		for _, step := range cmd.Compensations {
			if step.RawBody != nil {
				step.Body = []byte(*step.RawBody)
			}
			if _, err := d.client.AddCompensation(ctx, tx, step.URL, step.Body); err != nil {
				return err
			}
		}
		write(object{"body": tx.ID})
		switch d.read().Op {
		case "interrupt":
			cancel()
		case "throw":
			return errBody
		}
		return nil
	})
}

func summarize(tx tidemark.Transaction) object {
	ids := []string{}
	for _, item := range tx.Reserved {
		ids = append(ids, item.IDs...)
	}
	return object{"id": tx.ID, "state": tx.State, "ids": ids, "reason": tx.Reason, "expires": !tx.ExpiresAt.IsZero()}
}

func describe(doc tidemark.Document) object {
	correctedBy := []string{}
	for _, correction := range doc.Corrections {
		correctedBy = append(correctedBy, correction.ID)
	}
	return object{
		"id": doc.ID, "ref": doc.Ref, "state": doc.State, "reason": doc.Reason,
		"corrects": doc.Corrects, "corrects_namespace": doc.CorrectsNamespace, "corrected_by": correctedBy,
	}
}

func (d *driver) listDocuments(ctx context.Context, cmd command) ([]object, error) {
	docs := []object{}
	filter := tidemark.DocumentFilter{
		State: cmd.State, PageSize: cmd.PageSize, Series: cmd.Series, Period: cmd.Period, From: cmd.From, To: cmd.To,
	}
	for doc, err := range d.client.Documents(ctx, cmd.Namespace, filter) {
		if err != nil {
			return nil, err
		}
		docs = append(docs, describe(doc))
	}
	return docs, nil
}
