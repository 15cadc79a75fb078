"""Encodes requests and parses responses. Parsers ignore fields that they don't know."""

import datetime as dt
import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote, urlencode

from ._enums import DocumentState, TransactionState
from ._models import Document, Generated, Reserved, Transaction

Json = Mapping[str, Any]

# What a parser raises for a response of the wrong shape.
MALFORMED = (AttributeError, LookupError, OverflowError, RecursionError, TypeError, ValueError)


@dataclass(frozen=True)
class Request:
    """A request that is safe to repeat: it is idempotent, or at worst burns IDs."""

    method: str
    path: str
    body: bytes | None = None
    idempotency_key: str | None = None
    plain: bool = False  # A request for IDs without a ref, or a POST that only reads.
    headers: Mapping[str, str] = field(default_factory=dict)

    @property
    def durable(self) -> bool:
        """Whether it goes through the Raft log, and so is fastest on the leader."""
        return self.idempotency_key is not None if self.plain else self.method != "GET"


def path(template: str, *segments: str) -> str:
    return template.format(*map(_segment, segments))


def _segment(value: str) -> str:
    if not isinstance(value, str):
        raise TypeError(f"a name, ID or ref must be a str, not {type(value).__name__}")
    if not value:
        raise ValueError("a name, ID or ref must not be empty")
    # httpx would resolve these two as relative paths.
    return "%2E" * len(value) if value in (".", "..") else quote(value, safe="")


def fields(values: Json) -> Json:
    """Omits absent values, and formats dates."""
    for name in ("ref", "series", "corrects"):
        if not isinstance(values.get(name), str | None):
            raise TypeError(f"{name} must be a str, not {type(values[name]).__name__}")
    if any(isinstance(values.get(name), dt.datetime) for name in ("date", "from", "to")):
        raise TypeError("expected a date, not a datetime; use value.astimezone(zone).date()")
    return {
        name: value.isoformat() if isinstance(value, dt.date) else value
        for name, value in values.items()
        if value is not None
    }


def body(**values: object) -> bytes:
    return json.dumps(fields(values), ensure_ascii=False, allow_nan=False).encode()


def series_names(values: Iterable[str]) -> list[str]:
    names = list(values)
    if isinstance(values, str) or not all(isinstance(name, str) for name in names):
        raise TypeError("series must be a list of str")
    return names


def series_body(names: list[str], **values: str) -> bytes:
    return json.dumps({**values, "series": names}, ensure_ascii=False).encode()


def query(values: Json) -> str:
    return "?" + urlencode(fields(values), quote_via=quote)


def header(name: str, value: str) -> str:
    """Checks a header value, without printing it: it may be a secret."""
    if not re.fullmatch(r"[!-~]+", value):
        raise ValueError(f"{name} must consist of visible ASCII characters")
    return value


def ttl(value: float | dt.timedelta) -> str:
    seconds = value.total_seconds() if isinstance(value, dt.timedelta) else value
    if seconds < 1 or seconds % 1:
        raise ValueError(f"ttl must be a positive whole number of seconds, not {seconds}")
    return f"{int(seconds)}s"


def text(value: object) -> str:
    if not isinstance(value, str) or not value:
        raise TypeError(f"expected a non-empty string, not {value!r}")
    return value


def _texts(values: object) -> tuple[str, ...]:
    if not isinstance(values, list):
        raise TypeError(f"expected a list, not {values!r}")
    return tuple(map(text, values))


def _instant(value: str | None) -> dt.datetime | None:
    if value is None:
        return None
    # Python 3.10 accepts neither "Z" nor nanoseconds.
    seconds, _, fraction = value.removesuffix("Z").partition(".")
    return dt.datetime.fromisoformat(f"{seconds}.{fraction[:6]:0<6}+00:00")


def ids(response: Json) -> list[str]:
    return list(_texts(response.get("ids") or [response["id"]]))


def ids_of_series(names: list[str], response: Json) -> list[str]:
    return [id for _, id in zip(names, ids(response), strict=True)]


def last_of_series(names: list[str], response: Json) -> dict[str, str]:
    pairs = zip(names, response["series"], strict=True)
    return {name: text(each["last"]) for name, each in pairs if each.get("last") is not None}


def next_of_counter(response: Json) -> str | None:
    text(response["name"])
    return None if response.get("next") is None else text(response["next"])


def generated(response: Json) -> Generated:
    return Generated(text(response["id"]), DocumentState(response.get("state") or "issued"))


def transaction(response: Json) -> Transaction:
    return Transaction(
        id=text(response["id"]),
        state=TransactionState(response["state"]),
        attempt=response.get("attempt"),
        reserved=tuple(
            Reserved(text(item["namespace"]), _texts(item.get("ids") or []))
            for item in response["reserved"]
        ),
        expires_at=_instant(response.get("expires_at")),
        reason=response.get("reason"),
    )


def document(response: Json) -> Document:
    date = response.get("date")
    return Document(
        id=text(response["id"]),
        state=DocumentState(response["state"]),
        ref=response.get("ref"),
        transaction=response.get("transaction"),
        series=response.get("series"),
        period=response.get("period"),
        date=dt.date.fromisoformat(date) if date else None,
        issued_at=_instant(response.get("issued_at") or response.get("bound_at")),
        cancelled_at=_instant(response.get("cancelled_at")),
        reason=response.get("reason"),
        corrects=response.get("corrects"),
        corrects_namespace=response.get("corrects_namespace"),
        corrected_by=_texts(response.get("corrected_by") or []),
    )


def document_page(response: Json) -> tuple[list[Document], str | None]:
    return [document(item) for item in response["documents"]], response.get("next_page_token")


def lease(response: Json) -> tuple[int, float]:
    """Returns the token and the remaining seconds."""
    return int(response["token"]), response["ttl_remaining_millis"] / 1000
