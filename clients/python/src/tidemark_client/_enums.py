"""States and error codes."""

from enum import Enum
from typing import Any


class _OpenEnum(str, Enum):
    """An enum that also accepts the values of newer servers."""

    @classmethod
    def _missing_(cls, value: object) -> Any:
        if not isinstance(value, str):
            return None
        member = str.__new__(cls, value)
        member._name_ = value.upper()
        member._value_ = value
        return member

    def __str__(self) -> str:
        return str(self.value)

    def __reduce_ex__(self, protocol: object) -> Any:
        # Some Python versions pickle by name, which only works for declared members.
        return type(self), (self.value,)


class TransactionState(_OpenEnum):
    """The state of a transaction. `UNKNOWN` means that it was open in a restored backup."""

    OPEN = "open"
    COMMITTED = "committed"
    VOIDED = "voided"
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    UNKNOWN = "unknown"


class DocumentState(_OpenEnum):
    """The state of a document."""

    ISSUED = "issued"
    CANCELLED = "cancelled"


class ErrorCode(_OpenEnum):
    """Why a call failed. A response from a proxy has a code such as `http_502`."""

    # Set by the client.
    CLIENT_CLOSED = "client_closed"
    CREDENTIALS_UNAVAILABLE = "credentials_unavailable"
    NO_ANSWER = "no_answer"

    # Sent by the server.
    ARCHIVE_CONFLICT = "archive_conflict"
    ARCHIVE_UNAVAILABLE = "archive_unavailable"
    BACKUP_FAILED = "backup_failed"
    BODY_TOO_LARGE = "body_too_large"
    BOOKS_CLOSED = "books_closed"
    CLOCK_OUT_OF_BOUNDS = "clock_out_of_bounds"
    COMPENSATION_CONFLICT = "compensation_conflict"
    COMPENSATION_NOT_FOUND = "compensation_not_found"
    CREDENTIALS_INVALID = "credentials_invalid"
    CREDENTIALS_REQUIRED = "credentials_required"
    DATE_OUT_OF_ORDER = "date_out_of_order"
    DESTINATION_NOT_ALLOWED = "destination_not_allowed"
    DESTINATION_NOT_FOUND = "destination_not_found"
    DISK_FULL = "disk_full"
    DOCUMENT_NOT_FOUND = "document_not_found"
    DRAINING = "draining"
    ENCODING_NOT_SUPPORTED = "encoding_not_supported"
    ENCRYPTION_CONFLICT = "encryption_conflict"
    EVENT_NOT_FOUND = "event_not_found"
    HEADERS_TOO_LARGE = "headers_too_large"
    IDEMPOTENCY_KEY_REQUIRED = "idempotency_key_required"
    IDEMPOTENCY_KEY_REUSED = "idempotency_key_reused"
    ID_INVALID = "id_invalid"
    IMPORT_CONFLICT = "import_conflict"
    INTERNAL_ERROR = "internal_error"
    ISSUER_KEYS_MISSING = "issuer_keys_missing"
    KEY_EXPIRED = "key_expired"
    KEY_NOT_FOUND = "key_not_found"
    LAST_ROOT_KEY = "last_root_key"
    LAST_SERVING_MEMBER = "last_serving_member"
    LAYOUT_EXHAUSTED = "layout_exhausted"
    LEASE_HELD = "lease_held"
    LEASE_NOT_FOUND = "lease_not_found"
    LIMIT_REACHED = "limit_reached"
    MARK_NOT_RAISED = "mark_not_raised"
    MEMBERSHIP_CONFLICT = "membership_conflict"
    MEMBER_NOT_FOUND = "member_not_found"
    MEMBER_NOT_READY = "member_not_ready"
    MEMBER_UNFIT = "member_unfit"
    METHOD_NOT_ALLOWED = "method_not_allowed"
    NAMESPACE_HELD = "namespace_held"
    NAMESPACE_NOT_FOUND = "namespace_not_found"
    NAMESPACE_PROTECTED = "namespace_protected"
    NOT_ACCEPTABLE = "not_acceptable"
    NOT_ALLOWED = "not_allowed"
    NOT_READY = "not_ready"
    NOT_REPEATABLE = "not_repeatable"
    NO_QUORUM = "no_quorum"
    OVERLOADED = "overloaded"
    PAGE_TOKEN_INVALID = "page_token_invalid"
    PART_OF_TRANSACTION = "part_of_transaction"
    PATH_NOT_FOUND = "path_not_found"
    PERIOD_NOT_OPEN = "period_not_open"
    PERSON_NOT_FOUND = "person_not_found"
    PRECONDITION_FAILED = "precondition_failed"
    QUORUM_AT_RISK = "quorum_at_risk"
    RANGE_EXHAUSTED = "range_exhausted"
    REF_AMBIGUOUS = "ref_ambiguous"
    REF_CONFLICT = "ref_conflict"
    REF_NOT_FOUND = "ref_not_found"
    REQUEST_INVALID = "request_invalid"
    REQUEST_MALFORMED = "request_malformed"
    RULE_FROZEN = "rule_frozen"
    RULE_INVALID = "rule_invalid"
    SEQUENCE_EXHAUSTED = "sequence_exhausted"
    SERIES_INVALID = "series_invalid"
    SNAPSHOT_FAILED = "snapshot_failed"
    SNAPSHOT_RUNNING = "snapshot_running"
    STATE_FULL = "state_full"
    TENANT_IN_USE = "tenant_in_use"
    TENANT_NOT_FOUND = "tenant_not_found"
    TENANT_SUSPENDED = "tenant_suspended"
    TIME_HELD = "time_held"
    TOKEN_ISSUER_NOT_FOUND = "token_issuer_not_found"
    TOKEN_KEY_PENDING = "token_key_pending"
    TRANSACTIONS_OPEN = "transactions_open"
    TRANSACTION_ENDED = "transaction_ended"
    TRANSACTION_FORGOTTEN = "transaction_forgotten"
    TRANSACTION_NOT_FOUND = "transaction_not_found"
    UNKNOWN_FEATURE = "unknown_feature"
    URI_TOO_LONG = "uri_too_long"
    WORKERS_EXHAUSTED = "workers_exhausted"
    WRONG_KIND = "wrong_kind"
