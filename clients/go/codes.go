package tidemark

// A Code identifies a problem. Values without a constant can occur: those of newer nodes, and
// "http_502" and the like if the response came from a proxy.
type Code string

// CodeNoAnswer means that no node responded in time.
const CodeNoAnswer Code = "no_answer"

// CodeCredentialsUnavailable means that [Config.Credentials] failed or did not return in time.
// The error wraps the cause, but doesn't print it, because it may contain a secret.
const CodeCredentialsUnavailable Code = "credentials_unavailable"

// The codes that nodes return to applications. docs/reference/errors.md describes them.
const (
	CodeArchiveUnavailable     Code = "archive_unavailable"
	CodeBodyTooLarge           Code = "body_too_large"
	CodeBooksClosed            Code = "books_closed"
	CodeClockOutOfBounds       Code = "clock_out_of_bounds"
	CodeCompensationConflict   Code = "compensation_conflict"
	CodeCredentialsInvalid     Code = "credentials_invalid"
	CodeCredentialsRequired    Code = "credentials_required"
	CodeDateOutOfOrder         Code = "date_out_of_order"
	CodeDestinationNotAllowed  Code = "destination_not_allowed"
	CodeDiskFull               Code = "disk_full"
	CodeDocumentNotFound       Code = "document_not_found"
	CodeDraining               Code = "draining"
	CodeIDInvalid              Code = "id_invalid"
	CodeIdempotencyKeyRequired Code = "idempotency_key_required"
	CodeIdempotencyKeyReused   Code = "idempotency_key_reused"
	CodeInternalError          Code = "internal_error"
	CodeLayoutExhausted        Code = "layout_exhausted"
	CodeLeaseHeld              Code = "lease_held"
	CodeLimitReached           Code = "limit_reached"
	CodeNamespaceHeld          Code = "namespace_held"
	CodeNamespaceNotFound      Code = "namespace_not_found"
	CodeNoQuorum               Code = "no_quorum"
	CodeNotAllowed             Code = "not_allowed"
	CodeNotReady               Code = "not_ready"
	CodeNotRepeatable          Code = "not_repeatable"
	CodeOverloaded             Code = "overloaded"
	CodePageTokenInvalid       Code = "page_token_invalid"
	CodePartOfTransaction      Code = "part_of_transaction"
	CodePathNotFound           Code = "path_not_found"
	CodePeriodNotOpen          Code = "period_not_open"
	CodeRangeExhausted         Code = "range_exhausted"
	CodeRefConflict            Code = "ref_conflict"
	CodeRefNotFound            Code = "ref_not_found"
	CodeRequestInvalid         Code = "request_invalid"
	CodeRequestMalformed       Code = "request_malformed"
	CodeSequenceExhausted      Code = "sequence_exhausted"
	CodeSeriesInvalid          Code = "series_invalid"
	CodeStateFull              Code = "state_full"
	CodeTenantSuspended        Code = "tenant_suspended"
	CodeTimeHeld               Code = "time_held"
	CodeTokenKeyPending        Code = "token_key_pending"
	CodeTransactionEnded       Code = "transaction_ended"
	CodeTransactionForgotten   Code = "transaction_forgotten"
	CodeTransactionNotFound    Code = "transaction_not_found"
	CodeUnknownFeature         Code = "unknown_feature"
	CodeWorkersExhausted       Code = "workers_exhausted"
	CodeWrongKind              Code = "wrong_kind"
)
