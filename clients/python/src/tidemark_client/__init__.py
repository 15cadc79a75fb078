"""The Tidemark client, with failover and safe retries. Start with `Client` or `AsyncClient`."""

from ._client import AsyncClient, Client
from ._enums import DocumentState, ErrorCode, TransactionState
from ._errors import (
    AlreadyCommitted,
    OutcomeUnknownError,
    RefusedError,
    TidemarkError,
    UnavailableError,
)
from ._leases import AsyncLease, Lease
from ._models import Document, Generated, Reservation, Reserved, Transaction
from ._prefetch import AsyncPrefetchedIds, PrefetchedIds
from ._timestamps import time_of
from ._transactions import AsyncTransactionBlock, TransactionBlock
from ._webhooks import InvalidWebhookError, verify_webhook

__all__ = [
    "AlreadyCommitted",
    "AsyncClient",
    "AsyncLease",
    "AsyncPrefetchedIds",
    "AsyncTransactionBlock",
    "Client",
    "Document",
    "DocumentState",
    "ErrorCode",
    "Generated",
    "InvalidWebhookError",
    "Lease",
    "OutcomeUnknownError",
    "PrefetchedIds",
    "RefusedError",
    "Reservation",
    "Reserved",
    "TidemarkError",
    "Transaction",
    "TransactionBlock",
    "TransactionState",
    "UnavailableError",
    "time_of",
    "verify_webhook",
]
