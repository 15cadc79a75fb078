"""The counters of the fake node."""

import re
import secrets
import time
import uuid
from collections import Counter
from collections.abc import Iterable
from enum import Enum, auto

from ._fake_requests import LABEL, Json, Refusal, length
from ._timestamps import COUNTER_BITS

_SERIES_MAX = 1_000
_NAME_LENGTH_MAX = 255


class _Kind(Enum):
    """Unless a test declares it, a namespace's first use decides between the first two."""

    PLAIN = auto()
    PRINTED_SERIES = auto()
    UNPRINTED_SERIES = auto()
    TIMESTAMP = auto()
    UUID = auto()


_BITS_BELOW_TIME = {_Kind.TIMESTAMP: COUNTER_BITS, _Kind.UUID: 12}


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

    def is_sequence(self, namespace: str) -> bool:
        return self._kinds.get(namespace) not in (_Kind.TIMESTAMP, _Kind.UUID)

    def check(self, namespace: str, series: str | None, dated: bool) -> None:
        """Refuses a series or date that the namespace can't have, or the lack of its series."""
        kind = self._kind(namespace, series or "")
        if kind is _Kind.UNPRINTED_SERIES:
            self._check_unprinted(namespace, [series or ""])
        elif kind is _Kind.PRINTED_SERIES:
            if not re.fullmatch(LABEL, series or ""):
                raise _invalid(f"{namespace} needs a series of 1 to 64 of A-Z a-z 0-9 _ . -")
        elif series is not None:
            raise _invalid(f"{namespace} has no series")
        if dated and not self.is_sequence(namespace):
            raise Refusal(422, "wrong_kind", f"{namespace} is not a sequence, so it has no dates")

    def check_documents(self, namespace: str) -> None:
        if self.is_unprinted(namespace):
            raise Refusal(422, "wrong_kind", "unprinted series have no refs, dates or transactions")

    def check_item(self, item: Json) -> None:
        """Checks an item of a transaction, and fixes the kind that its commit will find."""
        namespace = item["namespace"]
        self.check(namespace, item.get("series"), dated="date" in item)
        self.check_documents(namespace)
        if item["count"] > 100 and not self.is_sequence(namespace):
            raise Refusal(422, "rule_invalid", f"an item has at most 100 IDs of {namespace}")
        self._kinds[namespace] = self._kind(namespace, item.get("series", ""))

    def next(self, namespace: str, series: str) -> str:
        kind = self._kinds[namespace] = self._kind(namespace, series)
        bits = _BITS_BELOW_TIME.get(kind)
        floor = int(time.time() * 1000) << bits if bits else 0
        value = self._last[namespace, series] = max(floor, self._last[namespace, series] + 1)
        self._listed.add((namespace, series))
        if kind is _Kind.UUID:
            high = value >> 12 << 16 | 0x7000 | value & 0xFFF
            return str(uuid.UUID(int=high << 64 | 1 << 63 | secrets.randbits(62)))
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
        kind, last = self._kind(namespace, ""), self._last[namespace, ""]
        values = {_Kind.PLAIN: str(last + 1), _Kind.TIMESTAMP: str(last + 1 if last else 0)}
        return {"name": namespace, "next": values.get(kind)}

    def _kind(self, namespace: str, series: str) -> _Kind:
        return self._kinds.get(namespace, _Kind.PRINTED_SERIES if series else _Kind.PLAIN)

    def _check_unprinted(self, namespace: str, names: list[str]) -> None:
        if not self.is_unprinted(namespace):
            raise _invalid(f"{namespace} is not among the fake's unprinted_series")
        lengths = [length(name) for name in names]
        if not 1 <= len(names) <= _SERIES_MAX or 0 in lengths or max(lengths) > _NAME_LENGTH_MAX:
            raise _invalid("name 1 to 1,000 series, each of 1 to 255 characters")


def _invalid(detail: str) -> Refusal:
    return Refusal(422, "series_invalid", detail)
