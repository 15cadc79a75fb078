"""The values that calls accept and return."""

import datetime as dt
from dataclasses import KW_ONLY, dataclass
from typing import Literal

from ._enums import DocumentState, TransactionState


@dataclass(frozen=True)
class Generated:
    """The ID of a ref, and the state of its document."""

    id: str
    state: DocumentState


@dataclass(frozen=True)
class Reservation:
    """IDs that a transaction requests from one namespace.

    With `number_at="reserve"` the block can read them, but a void leaves a gap.
    """

    namespace: str
    count: int = 1
    _: KW_ONLY
    number_at: Literal["commit", "reserve"] | None = None
    series: str | None = None
    date: dt.date | None = None
    corrects: str | None = None
    corrects_namespace: str | None = None


@dataclass(frozen=True)
class Reserved:
    """The result of a reservation. `ids` is empty until they are assigned."""

    namespace: str
    ids: tuple[str, ...]


@dataclass(frozen=True)
class Transaction:
    """A transaction, as a node reported it."""

    id: str
    state: TransactionState
    attempt: str | None
    reserved: tuple[Reserved, ...]
    expires_at: dt.datetime | None
    reason: str | None

    @property
    def ids(self) -> list[str]:
        """The IDs assigned so far, in the order of the reservations."""
        return [id for item in self.reserved for id in item.ids]


@dataclass(frozen=True)
class Document:
    """An entry in the register of a namespace."""

    id: str
    state: DocumentState
    ref: str | None
    transaction: str | None
    series: str | None
    period: str | None
    date: dt.date | None
    issued_at: dt.datetime | None
    cancelled_at: dt.datetime | None
    reason: str | None
    corrects: str | None
    corrects_namespace: str | None
    corrected_by: tuple[str, ...]
