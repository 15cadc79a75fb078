"""The documents and idempotency records of the fake node."""

import datetime as dt
from collections import defaultdict

from ._fake_counters import FakeCounters
from ._fake_requests import (
    KEY,
    Json,
    Refusal,
    check_count,
    check_form,
    check_text,
    read_item,
    require,
    unsupported,
)

_CORRECTIONS_MAX = 100
_DOCUMENT_FIELDS = ("ref", "series", "date", "corrects")


class FakeRegister:
    """Holds documents in the shape of their responses.

    `pending` are the items of open transactions, whose corrections count already.
    """

    def __init__(self, counters: FakeCounters) -> None:
        self._counters = counters
        self._documents: dict[str, dict[str, Json]] = defaultdict(dict)
        self._refs: dict[tuple[str, str], Json] = {}
        self._replays: dict[str, tuple[Json, list[str]]] = {}

    def generate(self, body: Json, key: str, pending: list[Json]) -> Json:
        item = read_item(body, 10_000)
        check_text(body, "ref")
        if "ref" in item:
            return self._generate_for(item, pending)
        if not key:
            return {"ids": self._issue(item, pending, keyed=False)}
        check_form("Idempotency-Key", key, KEY)
        if key not in self._replays:
            self._replays[key] = item, self._issue(item, pending, keyed=True)
        first, ids = self._replays[key]
        if first != item:
            raise Refusal(422, "idempotency_key_reused", "the key belongs to another request")
        return {"ids": ids}

    def _issue(self, item: Json, pending: list[Json], keyed: bool) -> list[str]:
        name = item["namespace"]
        if isinstance(item.get("series"), list):
            return self._counters.next_in_each(name, item["series"])
        self._check_request(item)
        if keyed and not self._counters.is_sequence(name) and item["count"] > 100:
            raise Refusal(422, "not_repeatable", "a key covers up to 100 IDs of this kind")
        self.check_corrects(item, pending)
        ids = self.take(item)
        # As in a gapless sequence, the numbers for a key are documents.
        numbered = self._counters.is_sequence(name) and not self._counters.is_unprinted(name)
        if "ref" in item or (keyed and numbered):
            self.record(item, ids)
        return ids

    def _generate_for(self, item: Json, pending: list[Json]) -> Json:
        name, ref = item["namespace"], item["ref"]
        if (name, ref) in self._refs:
            self._check_request(item)
        else:
            self._issue(item, pending, keyed=False)
        document = self._refs[name, ref]
        if not repeats({"corrects_namespace": name, **document}, item, "series"):
            raise Refusal(409, "ref_conflict", f"{ref} has another series or corrects another ID")
        return document

    def _check_request(self, item: Json) -> None:
        if "ref" in item or "date" in item:
            self._counters.check_documents(item["namespace"])
        self._counters.check(item["namespace"], item.get("series"), dated="date" in item)

    def check_corrects(self, item: Json, pending: list[Json]) -> None:
        if "corrects" not in item:
            return
        known = len(self.by_id(*_target(item))["corrected_by"])
        known += sum(each["count"] for each in pending if _target(each) == _target(item))
        if known + item["count"] > _CORRECTIONS_MAX:
            detail = f"{item['corrects']} can have {_CORRECTIONS_MAX} corrections, and has {known}"
            raise Refusal(429, "limit_reached", detail)

    def take(self, item: Json) -> list[str]:
        name, series = item["namespace"], item.get("series", "")
        return [self._counters.next(name, series) for _ in range(item["count"])]

    def record(self, item: Json, ids: list[str], transaction: str | None = None) -> None:
        name, now = item["namespace"], instant()
        fields = {each: item[each] for each in _DOCUMENT_FIELDS if each in item}
        if item.get("corrects_namespace", name) != name:
            fields["corrects_namespace"] = item["corrects_namespace"]
        for id in ids:
            self._documents[name][id] = {
                "id": id,
                "state": "issued",
                "transaction": transaction,
                "date": now[:10],
                "issued_at": now,
                "corrected_by": [],
                **fields,
            }
            if "ref" in item:
                self._refs[name, item["ref"]] = self._documents[name][id]
        if "corrects" in item:
            self.by_id(*_target(item))["corrected_by"] += ids

    def by_ref(self, name: str, ref: str) -> Json:
        if (name, ref) not in self._refs:
            raise Refusal(404, "ref_not_found", f"{name} has no ref {ref}")
        return self._refs[name, ref]

    def by_id(self, name: str, id: str) -> Json:
        if id not in self._documents[name]:
            raise Refusal(404, "document_not_found", f"{name} has no document {id}")
        return self._documents[name][id]

    def page(self, name: str, query: Json) -> Json:
        """Returns one page with all documents that match."""
        check_count("limit", int(query["limit"]), 1_000)
        query = {each: value for each, value in query.items() if value}
        first, last = query.get("from", "0000"), query.get("to", "9999-12-31")
        require(first <= last, "to must not be earlier than from")
        check_form("state", query.get("state", "issued"), "issued|cancelled")
        if "period" in query:
            raise unsupported("periods")
        if "series" in query:
            self._counters.check_documents(name)
            self._counters.check(name, query["series"], dated=False)
        found = [
            document
            for document in self._documents[name].values()
            if all(document.get(each) == query[each] for each in query.keys() & {"series", "state"})
            and first <= document["date"] <= last
        ]
        return {"documents": found[::-1] if query.get("order") == "newest" else found}


def _target(item: Json) -> tuple[str, str]:
    return item.get("corrects_namespace", ""), item.get("corrects", "")


def repeats(first: Json, retry: Json, *names: str) -> bool:
    """A retry may have another date, and may leave out what the document corrects."""
    same = all(first.get(name) == retry.get(name) for name in names)
    return same and ("corrects" not in retry or _target(retry) == _target(first))


def mark_cancelled(record: Json, reason: str | None) -> Json:
    if record["state"] != "cancelled":
        record.update(state="cancelled", reason=reason, cancelled_at=instant())
    return record


def instant(seconds_ahead: int = 0) -> str:
    time = dt.datetime.now(dt.timezone.utc) + dt.timedelta(seconds=seconds_ahead)
    return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ")
