import time

import pytest

from tidemark_client import InvalidWebhookError, verify_webhook

# The test vector of Standard Webhooks, after a signature that doesn't match.
SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
SENT = 1614265330
BODY = b'{"test": 2432232314}'
HEADERS = {
    "Webhook-Id": "msg_p5jXN8AQM9LWM0D4loKWxJek",
    "Webhook-Timestamp": str(SENT),
    "Webhook-Signature": "v1,b2xk v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
}


@pytest.fixture(autouse=True)
def _clock(monkeypatch):
    monkeypatch.setattr(time, "time", lambda: SENT)


def test_one_matching_signature_is_enough():
    assert verify_webhook(SECRET, HEADERS, BODY) == HEADERS["Webhook-Id"]


def test_a_changed_body_is_invalid():
    with pytest.raises(InvalidWebhookError):
        verify_webhook(SECRET, HEADERS, BODY + b" ")


@pytest.mark.parametrize("name", list(HEADERS))
@pytest.mark.parametrize("value", ["", "ü", str(SENT + 1)])
def test_a_changed_header_is_invalid(name, value):
    with pytest.raises(InvalidWebhookError):
        verify_webhook(SECRET, {**HEADERS, name: value}, BODY)


@pytest.mark.parametrize("skew", [-301, 301])
def test_the_timestamp_must_be_recent(monkeypatch, skew):
    monkeypatch.setattr(time, "time", lambda: SENT + skew)
    with pytest.raises(InvalidWebhookError, match="five minutes"):
        verify_webhook(SECRET, HEADERS, BODY)


@pytest.mark.parametrize("secret", ["", "whsec_"])
def test_an_empty_secret_is_rejected(secret):
    with pytest.raises(ValueError, match="secret"):
        verify_webhook(secret, HEADERS, BODY)
