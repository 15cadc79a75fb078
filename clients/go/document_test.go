package tidemark

import "testing"

func TestFindDocumentEscapesTheRef(t *testing.T) {
	client, cluster := start(t, ok(`{"id":"1","state":"issued","bound_at":"2026-12-21T10:02:11Z"}`))
	doc, found, err := client.FindDocument(t.Context(), "invoices", "a/b +ü?")
	wantError(t, err, nil)
	wantEqual(t, found, true)
	wantEqual(t, doc.IssuedAt.Year(), 2026)
	cluster.wantRequests(t, "GET /v1/namespaces/invoices/refs/a%2Fb%20%2B%C3%BC%3F")
}

func TestAMissingRefIsNoErrorButAMissingNamespaceIs(t *testing.T) {
	client, _ := start(t, refusal(404, CodeRefNotFound), refusal(404, CodeNamespaceNotFound))
	for _, want := range []error{nil, ErrRefused} {
		_, found, err := client.FindDocument(t.Context(), "invoices", "a")
		wantError(t, err, want)
		wantEqual(t, found, false)
	}
}

func TestADocumentIsCancelledByRefOrByID(t *testing.T) {
	client, cluster := start(t, ok(`{"id":"1","state":"cancelled"}`))
	doc, err := client.CancelDocument(t.Context(), "invoices", "a", "sent back")
	wantError(t, err, nil)
	wantEqual(t, doc.State, DocumentCancelled)
	_, err = client.CancelDocumentByID(t.Context(), "invoices", "1", "")
	wantError(t, err, nil)
	cluster.wantRequests(t,
		`POST /v1/namespaces/invoices/refs/a/cancel {"reason":"sent back"}`,
		`POST /v1/namespaces/invoices/documents/cancel {"id":"1"}`)
}

func TestIterationContinuesPastEmptyPages(t *testing.T) {
	client, cluster := start(t,
		ok(`{"documents":[],"next_page_token":"a"}`),
		ok(`{"documents":[{"id":"1"},{"id":"2"}],"next_page_token":null}`))
	var ids []string
	for doc, err := range client.Documents(t.Context(), "invoices", DocumentFilter{Period: "2026", PageSize: 2}) {
		wantError(t, err, nil)
		ids = append(ids, doc.ID)
	}
	wantEqual(t, ids, []string{"1", "2"})
	cluster.wantRequests(t,
		"GET /v1/namespaces/invoices/documents?limit=2&period=2026",
		"GET /v1/namespaces/invoices/documents?limit=2&page_token=a&period=2026")
}

func TestIterationEndsWithItsFirstError(t *testing.T) {
	client, _ := start(t, ok(`{"documents":[{"id":"1"}],"next_page_token":"a"}`), outage)
	var codes []Code
	for _, err := range client.Documents(t.Context(), "invoices", DocumentFilter{}) {
		codes = append(codes, CodeOf(err))
	}
	wantEqual(t, codes, []Code{"", CodeNoQuorum})
}

func TestARefOfDotsDoesNotLeaveItsPath(t *testing.T) {
	client, cluster := start(t, ok(`{"id":"1"}`))
	_, err := client.CancelDocument(t.Context(), "invoices", "..", "")
	wantError(t, err, nil)
	cluster.wantRequests(t, "POST /v1/namespaces/invoices/refs/%2E%2E/cancel {}")
}
