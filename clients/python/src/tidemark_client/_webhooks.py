"""Verifies the webhooks of compensations, as specified by Standard Webhooks."""

import base64
import hmac
import re
import time
from collections.abc import Iterable
from typing import Protocol

_TOLERANCE_SECONDS = 300


class _Headers(Protocol):
    def items(self) -> Iterable[tuple[str, str]]: ...


class InvalidWebhookError(Exception):
    """A webhook is not signed with the secret, or is not recent."""


def verify_webhook(secret: str, headers: _Headers, body: bytes | str) -> str:
    """Returns the ID of the compensation, by which the receiver must ignore repeats.

    Pass the body as it arrived, before any parsing. Raises `InvalidWebhookError`, or `ValueError`
    if `secret` is malformed.
    """
    key = _key(secret)
    values = {name.lower(): value for name, value in headers.items()}
    id = values.get("webhook-id", "")
    timestamp = values.get("webhook-timestamp", "")
    if not id or not id.isascii() or not re.fullmatch(r"[0-9]{1,18}", timestamp):
        raise InvalidWebhookError("webhook-id or webhook-timestamp is missing or malformed")
    if abs(time.time() - int(timestamp)) > _TOLERANCE_SECONDS:
        raise InvalidWebhookError("webhook-timestamp is more than five minutes from this clock")
    signed = f"{id}.{timestamp}.".encode() + (body.encode() if isinstance(body, str) else body)
    expected = b"v1," + base64.b64encode(hmac.digest(key, signed, "sha256"))
    signatures = values.get("webhook-signature", "").encode(errors="replace").split()
    if not any(hmac.compare_digest(signature, expected) for signature in signatures):
        raise InvalidWebhookError("no signature matches the secret and the body")
    return id


def _key(secret: str) -> bytes:
    match = re.fullmatch(r"(?:whsec_)?([A-Za-z0-9+/]{2,})=*", secret.strip())
    if match is None:
        raise ValueError("secret must be the whsec_... value of the destination")
    return base64.b64decode(match[1] + "==")
