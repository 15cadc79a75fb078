package tidemarktest

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"tidemark.invalid/tidemark"
)

// This file has the checks that a node makes on a request's fields, whatever its state.

var (
	nameForm    = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{0,62}$`)
	labelForm   = regexp.MustCompile(`^[\w.-]{1,64}$`) // A transaction's ID, or a printed series.
	keyForm     = regexp.MustCompile(`^[!-~]{0,255}$`)
	attemptForm = regexp.MustCompile(`^([1-9]\d{0,17})?$`)
	holderForm  = regexp.MustCompile(`^\P{Cc}+$`)
	hourSuffix  = regexp.MustCompile(`T([01]\d|2[0-3])$`)
	paddedID    = regexp.MustCompile(`^0+(\d+)$`)
	urlParts    = regexp.MustCompile(`^https?://(?:[A-Za-z\d](?:[\w.-]*[A-Za-z\d])?|\[[\dA-Fa-f:.]+])(?::(\d{1,5}))?` +
		`(/[\w.~!$&'()*+,;=:@%/-]*)?(?:\?[\w.~!$&'()*+,;=:@%/?-]*)?$`)
	misleadingPath = regexp.MustCompile(`(?i)\.\.|//|/\.(/|$)|%(25|2e|2f|5c|00|[\da-f]?([^\da-f]|$))`)
)

func check(condition bool, format string, args ...any) *problem {
	if condition {
		return nil
	}
	return refuse(422, tidemark.CodeRequestInvalid, format, args...)
}

// length counts UTF-16 code units, as a node does.
func length(text string) int { return len(utf16.Encode([]rune(text))) }

func checkForm(field, value string, form *regexp.Regexp) *problem {
	return check(form.MatchString(value), "%s must match %s, unlike %q", field, form, value)
}

// checkSegment checks a name or ID in the path, if the route has one.
func checkSegment(value string, form *regexp.Regexp) *problem {
	switch {
	case value == "":
		return nil
	case strings.Contains(value, "/"):
		return refuse(404, tidemark.CodePathNotFound, "a name can't contain a slash")
	}
	return checkForm("the name", value, form)
}

func checkText(field, value string, lengthMax int) *problem {
	return check(length(value) <= lengthMax, "%s must have at most %d characters", field, lengthMax)
}

// checkWords accepts an absent value, but not a blank one.
func checkWords(field, value string, lengthMax int) *problem {
	blank := value != "" && strings.TrimSpace(value) == ""
	return cmp.Or(check(!blank, "%s must not be blank", field), checkText(field, value, lengthMax))
}

func checkDay(field, value string) *problem {
	_, err := time.Parse(time.DateOnly, value)
	return check(value == "" || err == nil, "%s must be a day, such as 2026-11-30", field)
}

func readTTL(text string, daysMax time.Duration) (time.Duration, *problem) {
	ttl, _ := time.ParseDuration(cmp.Or(text, "15m"))
	return ttl, check(ttl > 0 && ttl <= daysMax*24*time.Hour, "ttl must be from a second to %d days", daysMax)
}

// printedID returns an ID as it was issued. A node ignores surrounding spaces and leading zeros.
func printedID(text string) string { return paddedID.ReplaceAllString(strings.TrimSpace(text), "$1") }

// readItem checks a request for IDs or an item of a transaction, and fills in its defaults. As in a
// response, CorrectsNamespace is empty if it is the item's own.
func readItem(item tidemark.Reservation, countMax int) (tidemark.Reservation, *problem) {
	item.Count, item.NumberAt = cmp.Or(item.Count, 1), cmp.Or(item.NumberAt, tidemark.NumberAtCommit)
	failure := cmp.Or(
		checkForm("namespace", item.Namespace, nameForm),
		check(item.Count >= 1 && item.Count <= countMax, "count must be from 1 to %d", countMax),
		check(item.NumberAt == tidemark.NumberAtCommit || item.NumberAt == tidemark.NumberAtReserve, "number_at must be commit or reserve"),
		checkDay("date", hourSuffix.ReplaceAllString(item.Date, "")),
		check(item.Date == "" || item.Date >= "1971" && item.Date < "9999", "date must be from 1971 to 9998"),
		checkWords("corrects", item.Corrects, 200),
		check(item.Corrects != "" || item.CorrectsNamespace == "", "corrects_namespace needs corrects"),
		checkForm("corrects_namespace", cmp.Or(item.CorrectsNamespace, item.Namespace), nameForm),
	)
	item.Corrects = printedID(item.Corrects)
	if item.CorrectsNamespace == item.Namespace {
		item.CorrectsNamespace = ""
	}
	return item, failure
}

func checkCompensation(url, body string) *problem {
	valid := false
	if parts := urlParts.FindStringSubmatch(url); parts != nil {
		port, _ := strconv.Atoi(cmp.Or(parts[1], "80"))
		valid = len(url) <= 500 && port >= 1 && port <= 65_535 && !misleadingPath.MatchString(parts[2])
	}
	return cmp.Or(
		check(valid, "url must be like https://shop.example.com/undo, with up to 500 characters, and without user info, a fragment or .. segments"),
		check(len(body) <= 2048, "body has more than 2048 bytes"),
	)
}
