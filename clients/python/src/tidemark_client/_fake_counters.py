"""The counters of the fake node."""

import re
import time
import uuid
from collections import Counter
from collections.abc import Iterable
from enum import Enum, auto
from typing import Any

from ._timestamps import COUNTER_BITS

Json = dict[str, Any]

_SERIES_MAX = 1_000
_NAME_LENGTH_MAX = 255


class Refusal(Exception):
    def __init__(self, status: int, code: str, detail: str) -> None:
        self.status = status
        self.problem = {"code": code, "detail": detail, "outcome": "refused"}


class _Kind(Enum):
    """Unless a test declares it, a namespace's first ID decides between the first two."""

    PLAIN = auto()
    PRINTED_SERIES = auto()
    UNPRINTED_SERIES = auto()
    TIMESTAMP = auto()
    UUID = auto()


class FakeCounters:
    def __init__(self, unprinted_series: Iterable[str], timestamps: Iterable[str]) -> None:
        if isinstance(unprinted_series, str) or isinstance(timestamps, str):
            raise TypeError("unprinted_series and timestamps must be lists of namespaces")
        self._kinds = {
            "default": _Kind.UUID,
            **dict.fromkeys(unprinted_series, _Kind.UNPRINTED_SERIES),
            **dict.fromkeys(timestamps, _Kind.TIMESTAMP),
        }
        self._last: Counter[tuple[str, str]] = Counter()
        self._listed: set[tuple[str, str]] = set()

    def is_unprinted(self, namespace: str) -> bool:
        return self._kinds.get(namespace) is _Kind.UNPRINTED_SERIES

    def is_timestamp(self, namespace: str) -> bool:
        return self._kinds.get(namespace) is _Kind.TIMESTAMP

    def check(self, namespace: str, series: str) -> None:
        """Refuses a series that the namespace can't have, or the lack of one that it needs."""
        kind = self._kind(namespace, series)
        if kind is _Kind.UNPRINTED_SERIES:
            self._check_unprinted(namespace, [series])
        elif kind is _Kind.PRINTED_SERIES:
            if not re.fullmatch(r"[A-Za-z0-9._-]{1,64}", series):
                raise _invalid(f"{namespace} needs a series of 1 to 64 of A-Z a-z 0-9 _ . -")
        elif series:
            raise _invalid(f"{namespace} has no series")

    def next(self, namespace: str, series: str) -> str:
        kind = self._kinds[namespace] = self._kind(namespace, series)
        if kind is _Kind.UUID:
            return str(uuid.uuid4())
        floor = int(time.time() * 1000) << COUNTER_BITS if kind is _Kind.TIMESTAMP else 0
        value = self._last[namespace, series] = max(floor, self._last[namespace, series] + 1)
        self._listed.add((namespace, series))
        return f"{series}-{value}" if kind is _Kind.PRINTED_SERIES else str(value)

    def next_in_each(self, namespace: str, names: list[str]) -> list[str]:
        self._check_unprinted(namespace, names)
        return [self.next(namespace, name) for name in names]

    def read(self, namespace: str, names: list[str]) -> Json:
        self._check_unprinted(namespace, names)
        lines = [(namespace, name) for name in names]
        return {
            "series": [
                {"name": line[1], "last": str(self._last[line]) if line in self._listed else None}
                for line in lines
            ]
        }

    def delete(self, namespace: str, names: list[str]) -> Json:
        self._check_unprinted(namespace, names)
        deleted = self._listed & {(namespace, name) for name in names}
        self._listed -= deleted
        return {"deleted": len(deleted)}

    def counter(self, namespace: str) -> Json:
        plain = self._kind(namespace, "") in (_Kind.PLAIN, _Kind.TIMESTAMP)
        return {"name": namespace, "next": str(self._last[namespace, ""] + 1) if plain else None}

    def _kind(self, namespace: str, series: str) -> _Kind:
        return self._kinds.get(namespace, _Kind.PRINTED_SERIES if series else _Kind.PLAIN)

    def _check_unprinted(self, namespace: str, names: list[str]) -> None:
        if not self.is_unprinted(namespace):
            raise _invalid(f"{namespace} is not among the fake's unprinted_series")
        # A node counts UTF-16 code units.
        lengths = [len(name.encode("utf-16-le")) // 2 for name in names]
        if not 1 <= len(names) <= _SERIES_MAX or 0 in lengths or max(lengths) > _NAME_LENGTH_MAX:
            raise _invalid("name 1 to 1,000 series, each of 1 to 255 characters")


def _invalid(detail: str) -> Refusal:
    return Refusal(422, "series_invalid", detail)
