package tidemarktest

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"

	"tidemark.invalid/tidemark"
)

const defaultNamespace = "default"

type generateRequest struct {
	tidemark.GenerateRequest

	// Series is a name, or a list of them.
	Series json.RawMessage `json:"series"`
}

type replay struct {
	item  tidemark.Reservation
	names []string
	ids   []string
}

func (f *Fake) generate(r *http.Request, req generateRequest) (object, *problem) {
	var names []string
	var series string
	listed := json.Unmarshal(req.Series, &names) == nil
	_ = json.Unmarshal(req.Series, &series) // It fails for a list, or if there is none.
	item, failure := readItem(tidemark.Reservation{
		Namespace:         cmp.Or(req.Namespace, defaultNamespace),
		Count:             req.Count,
		Series:            series,
		Date:              req.Date,
		Corrects:          req.Corrects,
		CorrectsNamespace: req.CorrectsNamespace,
	}, 10_000)
	if failure = cmp.Or(failure, validateFormat(req)); failure != nil {
		return nil, failure
	}
	if req.Ref != "" {
		return f.generateFor(item, req.Ref)
	}
	key := r.Header.Get("Idempotency-Key")
	if failure = checkForm("the idempotency key", key, keyForm); failure != nil {
		return nil, failure
	}
	first, replayed := f.replays[key]
	switch {
	case replayed && (first.item != item || !slices.Equal(first.names, names)):
		failure = refuse(422, tidemark.CodeIdempotencyKeyReused, "the key was used for another request")
	case replayed:
	case listed:
		first.ids, failure = f.nextInEach(item.Namespace, names)
	default:
		first.ids, failure = f.issue(item, key != "")
	}
	if failure == nil && key != "" {
		f.replays[key] = replay{item, names, first.ids}
	}
	return object{"ids": first.ids}, failure
}

func validateFormat(req generateRequest) *problem {
	switch {
	case req.Format == "":
		return nil
	case cmp.Or(req.Namespace, req.Ref, req.Date, req.Corrects, string(req.Series)) != "":
		return check(false, "a format has no namespace, ref, date, series or corrects")
	case req.Format != "uuid7" && req.Format != "uuid":
		return unsupported("the format " + req.Format)
	}
	return nil
}

func (f *Fake) issue(item tidemark.Reservation, keyed bool) ([]string, *problem) {
	sequence := f.isSequence(item.Namespace)
	// As in a gapless sequence, for which the client adds a key, all numbers are documents.
	recorded := sequence && f.kinds[item.Namespace] != unprintedSeries
	failure := f.validateCorrects(item, nil)
	if item.Date != "" || item.Corrects != "" {
		failure = cmp.Or(failure, f.validateDocuments(item.Namespace))
	}
	failure = cmp.Or(
		failure,
		check(item.Corrects == "" || keyed && recorded, "corrects needs a ref, or an idempotency key in a sequence"),
		f.validateLine(line{item.Namespace, item.Series}, item.Date),
	)
	if failure != nil {
		return nil, failure
	}
	if keyed && !sequence && item.Count > 100 {
		return nil, refuse(422, tidemark.CodeNotRepeatable, "a key covers up to 100 IDs of this kind")
	}
	ids := f.nextIDs(item)
	if recorded {
		for _, id := range ids {
			f.register(item, id)
		}
	}
	return ids, nil
}

func (f *Fake) generateFor(item tidemark.Reservation, ref string) (object, *problem) {
	if failure := cmp.Or(
		checkText("ref", ref, 255),
		check(item.Count == 1, "a ref gets exactly one ID"),
		f.validateDocuments(item.Namespace),
		f.validateLine(line{item.Namespace, item.Series}, item.Date),
	); failure != nil {
		return nil, failure
	}
	doc, missing := f.documentByRef(item.Namespace, ref)
	if missing != nil {
		if failure := f.validateCorrects(item, nil); failure != nil {
			return nil, failure
		}
		doc = f.register(item, f.nextIDs(item)[0])
		doc.Ref = ref
	}
	sameTarget := doc.Corrects == item.Corrects && doc.CorrectsNamespace == item.CorrectsNamespace
	if doc.Series != item.Series || (item.Corrects != "" && !sameTarget) {
		return nil, refuse(409, tidemark.CodeRefConflict, "ref %q has another series, or corrects another document", ref)
	}
	return object{"id": doc.ID, "state": doc.State}, nil
}

func (f *Fake) nextIDs(item tidemark.Reservation) []string {
	ids := make([]string, item.Count)
	for i := range ids {
		ids[i] = f.nextID(line{item.Namespace, item.Series})
	}
	return ids
}
