package tidemarktest

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"time"

	"tidemark.invalid/tidemark"
)

// Unless a test declares it, a namespace's first use decides between the first two kinds.
type kind int

const (
	plain kind = iota
	printedSeries
	unprintedSeries
	timestamps
	uuids
)

var bitsBelowTime = map[kind]int{timestamps: 18, uuids: 12}

// A line's series is empty if its namespace has none.
type line struct{ namespace, series string }

type counter struct {
	last   int64
	listed bool
}

// WithUnprintedSeries gives a namespace unprinted series, and returns the fake. It panics if the
// namespace has issued IDs of another kind.
func (f *Fake) WithUnprintedSeries(namespace string) *Fake {
	return f.declare(namespace, unprintedSeries)
}

// WithTimestamps gives a namespace the kind timestamp, and returns the fake. It panics if the
// namespace has issued IDs of another kind.
func (f *Fake) WithTimestamps(namespace string) *Fake { return f.declare(namespace, timestamps) }

func (f *Fake) declare(namespace string, declared kind) *Fake {
	f.mu.Lock()
	defer f.mu.Unlock()
	if known, found := f.kinds[namespace]; found && known != declared {
		panic("tidemarktest: " + namespace + " is already a namespace of another kind")
	}
	f.kinds[namespace] = declared
	return f
}

func (f *Fake) kindOf(l line) kind {
	known, found := f.kinds[l.namespace]
	if !found && l.series != "" {
		return printedSeries
	}
	return known
}

func (f *Fake) isSequence(namespace string) bool { return bitsBelowTime[f.kinds[namespace]] == 0 }

func (f *Fake) validateDocuments(namespace string) *problem {
	if f.kinds[namespace] == unprintedSeries {
		return refuse(422, tidemark.CodeWrongKind, "unprinted series have no refs, dates or transactions")
	}
	return nil
}

// validateLine refuses a series or date that the namespace can't have, or the lack of its series.
func (f *Fake) validateLine(l line, date string) *problem {
	switch k := f.kindOf(l); {
	case k == unprintedSeries:
		return f.validateUnprinted(l.namespace, l.series)
	case k == printedSeries && !labelForm.MatchString(l.series):
		return refuse(422, tidemark.CodeSeriesInvalid, "%s needs a series of 1 to 64 of A-Z a-z 0-9 _ . -", l.namespace)
	case k != printedSeries && l.series != "":
		return refuse(422, tidemark.CodeSeriesInvalid, "%s has no series", l.namespace)
	case date != "" && !f.isSequence(l.namespace):
		return refuse(422, tidemark.CodeWrongKind, "%s is not a sequence, so it has no dates", l.namespace)
	}
	return nil
}

func (f *Fake) validateUnprinted(namespace string, names ...string) *problem {
	if f.kinds[namespace] != unprintedSeries {
		return refuse(422, tidemark.CodeSeriesInvalid, "%s has no unprinted series; call the fake's WithUnprintedSeries", namespace)
	}
	malformed := func(name string) bool { return name == "" || length(name) > 255 }
	if len(names) < 1 || len(names) > 1000 || slices.ContainsFunc(names, malformed) {
		return refuse(422, tidemark.CodeSeriesInvalid, "name 1 to 1,000 series, each of 1 to 255 characters")
	}
	return nil
}

func (f *Fake) nextID(l line) string {
	k := f.kindOf(l)
	f.kinds[l.namespace] = k
	value := f.counters[l].last + 1
	if bits := bitsBelowTime[k]; bits > 0 {
		value = max(value, time.Now().UnixMilli()<<bits)
	}
	f.counters[l] = counter{last: value, listed: true}
	if k == uuids {
		return fmt.Sprintf("%08x-%04x-7%03x-%04x-%012x", value>>28, value>>12&0xffff, value&0xfff, 0x8000|rand.N(1<<14), rand.Int64N(1<<48))
	}
	if k == printedSeries {
		return l.series + "-" + strconv.FormatInt(value, 10)
	}
	return strconv.FormatInt(value, 10)
}

func (f *Fake) nextInEach(namespace string, names []string) ([]string, *problem) {
	if failure := f.validateUnprinted(namespace, names...); failure != nil {
		return nil, failure
	}
	var ids []string
	for _, name := range names {
		ids = append(ids, f.nextID(line{namespace, name}))
	}
	return ids, nil
}

func (f *Fake) readSeries(r *http.Request, req struct{ Series []string }) (object, *problem) {
	namespace := r.PathValue("name")
	var series []object
	for _, name := range req.Series {
		each := object{"name": name}
		if c := f.counters[line{namespace, name}]; c.listed {
			each["last"] = strconv.FormatInt(c.last, 10)
		}
		series = append(series, each)
	}
	return object{"series": series}, f.validateUnprinted(namespace, req.Series...)
}

func (f *Fake) deleteSeries(r *http.Request, req struct{ Series []string }) (object, *problem) {
	namespace := r.PathValue("name")
	if failure := f.validateUnprinted(namespace, req.Series...); failure != nil {
		return nil, failure
	}
	deleted := 0
	for _, name := range req.Series {
		if l := (line{namespace, name}); f.counters[l].listed {
			f.counters[l] = counter{last: f.counters[l].last}
			deleted++
		}
	}
	return object{"deleted": deleted}, nil
}

func (f *Fake) readCounter(r *http.Request, _ struct{}) (object, *problem) {
	l := line{namespace: r.PathValue("name")}
	status := object{"name": l.namespace}
	if k := f.kindOf(l); k == timestamps && f.counters[l].last == 0 {
		status["next"] = "0"
	} else if k == plain || k == timestamps {
		status["next"] = strconv.FormatInt(f.counters[l].last+1, 10)
	}
	return status, nil
}
