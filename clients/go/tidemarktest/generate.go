package tidemarktest

import (
	"cmp"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

const defaultNamespace = "default"

type replay struct {
	request tidemark.GenerateRequest
	ids     []string
}

func (f *Fake) generate(r *http.Request, req tidemark.GenerateRequest) (object, *problem) {
	if req.Format != "" && req.Format != "uuid7" {
		return nil, unsupported("the format " + req.Format)
	}
	req.Count = cmp.Or(req.Count, 1)
	item := tidemark.Reservation{
		Namespace:         cmp.Or(req.Namespace, defaultNamespace),
		Count:             req.Count,
		Date:              req.Date,
		Series:            req.Series,
		Corrects:          req.Corrects,
		CorrectsNamespace: req.CorrectsNamespace,
	}
	if failure := f.validate(item); failure != nil {
		return nil, failure
	}
	if req.Ref != "" {
		return f.generateFor(item, req.Ref)
	}
	key := r.Header.Get("Idempotency-Key")
	if earlier, found := f.replays[key]; found {
		if earlier.request != req {
			return nil, refuse(422, tidemark.CodeIdempotencyKeyReused, "the key was used for another request")
		}
		return object{"ids": earlier.ids}, nil
	}
	ids := f.nextIDs(item)
	for _, id := range ids {
		f.register(item, id)
	}
	if key != "" {
		f.replays[key] = replay{req, ids}
	}
	return object{"ids": ids}, nil
}

func (f *Fake) generateFor(item tidemark.Reservation, ref string) (object, *problem) {
	if item.Count != 1 {
		return nil, invalid("a ref gets exactly one ID")
	}
	doc, missing := f.documentByRef(item.Namespace, ref)
	if missing != nil {
		doc = f.register(item, f.nextIDs(item)[0])
		doc.Ref = ref
	}
	if doc.Series != item.Series || (item.Corrects != "" && doc.Corrects != item.Corrects) {
		return nil, refuse(409, tidemark.CodeRefConflict, "ref %q has another series, or corrects another document", ref)
	}
	return object{"id": doc.ID, "state": doc.State}, nil
}

func (f *Fake) validate(item tidemark.Reservation) *problem {
	if item.Count < 1 || item.Count > 10_000 {
		return invalid("count must be from 1 to 10,000")
	}
	if _, err := time.Parse(time.DateOnly, item.Date); item.Date != "" && err != nil {
		return invalid("date must have the form 2026-11-30")
	}
	if item.Corrects == "" {
		return nil
	}
	_, failure := f.documentByID(cmp.Or(item.CorrectsNamespace, item.Namespace), item.Corrects)
	return failure
}

func (f *Fake) nextIDs(item tidemark.Reservation) []string {
	ids := make([]string, item.Count)
	for i := range ids {
		if item.Namespace == defaultNamespace {
			ids[i] = uuid7()
		} else {
			f.counters[item.Namespace]++
			ids[i] = strconv.Itoa(f.counters[item.Namespace])
		}
	}
	return ids
}

func uuid7() string {
	var b [16]byte
	binary.BigEndian.PutUint64(b[:], uint64(time.Now().UnixMilli())<<16)
	_, _ = rand.Read(b[6:]) // It never fails.
	b[6], b[8] = b[6]&0x0f|0x70, b[8]&0x3f|0x80
	return fmt.Sprintf("%x-%x-%x-%x-%x", b[:4], b[4:6], b[6:8], b[8:10], b[10:])
}
