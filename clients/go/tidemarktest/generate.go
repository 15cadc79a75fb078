package tidemarktest

import (
	"cmp"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"time"

	"tidemark.invalid/tidemark"
)

const defaultNamespace = "default"

type generateRequest struct {
	tidemark.GenerateRequest

	// Series is a name, or a list of them.
	Series json.RawMessage `json:"series"`
}

type replay struct {
	request generateRequest
	result  object
}

func (f *Fake) generate(r *http.Request, req generateRequest) (object, *problem) {
	req.Count = cmp.Or(req.Count, 1)
	key := r.Header.Get("Idempotency-Key")
	if key == "" || req.Ref != "" {
		return f.issue(req)
	}
	if earlier, found := f.replays[key]; found {
		if !reflect.DeepEqual(earlier.request, req) {
			return nil, refuse(422, tidemark.CodeIdempotencyKeyReused, "the key was used for another request")
		}
		return earlier.result, nil
	}
	if f.kinds[req.Namespace] == timestamps && req.Count > 100 {
		return nil, refuse(422, tidemark.CodeNotRepeatable, "a key covers up to 100 timestamps")
	}
	result, failure := f.issue(req)
	if failure == nil {
		f.replays[key] = replay{req, result}
	}
	return result, failure
}

func (f *Fake) issue(req generateRequest) (object, *problem) {
	if req.Format != "" && req.Format != "uuid7" {
		return nil, unsupported("the format " + req.Format)
	}
	var names []string
	if json.Unmarshal(req.Series, &names) == nil {
		ids, failure := f.nextInEach(req.Namespace, names)
		return object{"ids": ids}, failure
	}
	item := tidemark.Reservation{
		Namespace:         cmp.Or(req.Namespace, defaultNamespace),
		Count:             req.Count,
		Date:              req.Date,
		Corrects:          req.Corrects,
		CorrectsNamespace: req.CorrectsNamespace,
	}
	_ = json.Unmarshal(req.Series, &item.Series) // It fails only if there is none.
	if failure := f.validate(item, cmp.Or(req.Ref, req.Date, req.Corrects) != ""); failure != nil {
		return nil, failure
	}
	if req.Ref != "" {
		return f.generateFor(item, req.Ref)
	}
	ids := f.nextIDs(item)
	if f.kinds[item.Namespace] != unprintedSeries {
		for _, id := range ids {
			f.register(item, id)
		}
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

func (f *Fake) validate(item tidemark.Reservation, isDocument bool) *problem {
	if failure := f.validateSeries(line{item.Namespace, item.Series}); failure != nil {
		return failure
	}
	if isDocument && f.kinds[item.Namespace] == unprintedSeries {
		return refuse(422, tidemark.CodeWrongKind, "unprinted series have no refs, dates or transactions")
	}
	if item.Date != "" && f.kinds[item.Namespace] == timestamps {
		return refuse(422, tidemark.CodeWrongKind, "a timestamp has no date")
	}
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
		ids[i] = f.nextID(line{item.Namespace, item.Series})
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
