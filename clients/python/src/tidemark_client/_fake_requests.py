"""The checks that a node makes on a request's fields, whatever its state."""

import json
import re
from typing import Any

Json = dict[str, Any]

NAME = r"[a-z0-9][a-z0-9._-]{0,62}"
LABEL = r"[A-Za-z0-9._-]{1,64}"  # A transaction's ID, or a printed series.
KEY = r"[!-~]{1,255}"

_URL = re.compile(
    r"https?://([a-z0-9]([\w.-]*[a-z0-9])?|\[[0-9a-f:.]+])(:(?P<port>\d{1,5}))?"
    r"(?P<path>/[\w.~!$&'()*+,;=:@%/-]*)?(\?[\w.~!$&'()*+,;=:@%/?-]*)?",
    re.ASCII,
)
_MISLEADING_PATH = re.compile(r"\.\.|//|/\.(/|$)|%(25|2e|2f|5c|00|(?![0-9a-f]{2}))")


class Refusal(Exception):
    def __init__(self, status: int, code: str, detail: str) -> None:
        self.status = status
        self.problem = {"code": code, "detail": detail, "outcome": "refused"}


def unsupported(feature: str) -> NotImplementedError:
    return NotImplementedError(
        f"the fake doesn't support {feature}; test this against a real node, which "
        "`tidemark demo --nodes 1` starts (docs/guides/testing.md)"
    )


def require(condition: object, detail: str) -> None:
    if not condition:
        raise Refusal(422, "request_invalid", detail)


def length(text: str) -> int:
    """A node counts UTF-16 code units."""
    return len(text.encode("utf-16-le")) // 2


def check_form(field: str, value: str, pattern: str) -> None:
    require(re.fullmatch(pattern, value), f"{field} must match {pattern}, unlike {value!r}")


def check_text(body: Json, field: str, length_max: int = 255) -> None:
    detail = f"{field} must have at most {length_max} characters"
    require(length(body.get(field, "")) <= length_max, detail)


def check_count(field: str, value: object, maximum: int) -> None:
    valid = type(value) is int and 1 <= value <= maximum
    require(valid, f"{field} must be an integer from 1 to {maximum}")


def ttl_seconds(body: Json, days_max: int) -> int:
    seconds = int(body.get("ttl", "900s").removesuffix("s"))
    check_count("ttl in seconds", seconds, days_max * 86_400)
    return seconds


def printed_id(field: str, text: str) -> str:
    """Returns an ID as it was issued. A node ignores surrounding spaces and leading zeros."""
    require(1 <= length(text) <= 200, f"{field} must be an ID of 1 to 200 characters")
    return re.sub(r"^0+(?=\d+$)", "", text.strip())


def read_item(fields: Json, count_max: int) -> Json:
    """Checks a request for IDs or an item of a transaction, and fills in its defaults."""
    item = {"count": 1, "number_at": "commit", **fields}
    check_form("namespace", item["namespace"], NAME)
    check_count("count", item["count"], count_max)
    check_form("number_at", item["number_at"], "commit|reserve")
    require("1971" <= item.get("date", "2000") < "9999", "date must be from 1971 to 9998")
    if "corrects" in item:
        item["corrects"] = printed_id("corrects", item["corrects"])
        require(item["corrects"], "corrects must not be blank")
        item.setdefault("corrects_namespace", item["namespace"])
        check_form("corrects_namespace", item["corrects_namespace"], NAME)
    else:
        require("corrects_namespace" not in item, "corrects_namespace needs corrects")
    return item


def check_compensation(url: str, body: object) -> None:
    parts = _URL.fullmatch(url.lower())
    require(
        parts
        and url.startswith(("http:", "https:"))
        and len(url) <= 500
        and 1 <= int(parts["port"] or 80) <= 65_535
        and not _MISLEADING_PATH.search(parts["path"] or ""),
        "url must be like https://shop.example.com/undo, with up to 500 characters, and without "
        "user info, a fragment or .. segments",
    )
    if not isinstance(body, str):
        body = json.dumps(body, ensure_ascii=False, separators=(",", ":"))
    require(len(body.encode()) <= 2_048, "body has more than 2048 bytes")
