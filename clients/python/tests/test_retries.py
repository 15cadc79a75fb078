import pickle
import socket
import subprocess
import sys
import time

import pytest

from fakes import DROP, HANG, SLOW_BODY, SLOW_HEADERS, Reply, problem
from tidemark_client import Client, ErrorCode, OutcomeUnknownError, RefusedError, UnavailableError


def test_a_failed_node_is_avoided(node):
    node.script(problem(503, "draining"), {"ids": ["1"]})
    with Client(f"{node.url}/a, {node.url}/b/") as client:
        assert client.generate("orders") == "1"
        client.generate("orders")
    first, second, third = (request.path for request in node.requests)
    assert first != second == third


@pytest.mark.usefixtures("no_retries")
def test_no_connection_means_unavailable(dead_url):
    with Client(dead_url, deadline=30) as client, pytest.raises(UnavailableError) as raised:
        client.generate("orders")
    assert raised.value.code is ErrorCode.NO_ANSWER


@pytest.mark.parametrize("reply", [HANG, SLOW_HEADERS, SLOW_BODY])
def test_a_slow_response_ends_at_the_deadline(node, reply):
    node.script(reply)
    began = time.monotonic()
    with Client(node.url, deadline=0.5) as client, pytest.raises(OutcomeUnknownError):
        client.generate("orders")
    assert time.monotonic() - began < 3


@pytest.mark.parametrize(
    "first",
    [
        DROP,
        {"ids": [1]},
        Reply(200, "welcome"),
        Reply(503, {"code": "from_a_proxy"}),
        problem(503, "no_quorum", outcome="unknown"),
    ],
)
def test_a_later_refusal_leaves_the_outcome_unknown(node, client, first):
    node.script(first, problem(403, "not_allowed"))
    with pytest.raises(OutcomeUnknownError, match="not_allowed"):
        client.generate("orders")


def test_a_gapless_sequence_gets_one_key_for_all_attempts(node, client):
    node.script(problem(400, "idempotency_key_required"), DROP, problem(403, "not_allowed"))
    with pytest.raises(OutcomeUnknownError) as raised:
        client.generate("invoices")
    key = raised.value.idempotency_key
    assert key
    assert [request.headers["Idempotency-Key"] for request in node.requests] == [None, key, key]


def test_a_retry_waits_for_retry_after(node, client):
    node.script(problem(429, "limit_reached", retryable=True, retry_after=1), {"ids": ["1"]})
    began = time.monotonic()
    assert client.generate("orders") == "1"
    assert time.monotonic() - began >= 1


def test_a_retry_after_beyond_the_deadline_fails_at_once(node, client):
    node.script(problem(503, "overloaded", retry_after=60))
    with pytest.raises(UnavailableError) as raised:
        client.generate("orders")
    assert (raised.value.retry_after, len(node.requests)) == (60, 1)


def test_an_error_with_a_new_code_can_be_pickled(node, client):
    node.script(problem(409, "brand_new"))
    with pytest.raises(RefusedError) as raised:
        client.generate("orders")
    copy = pickle.loads(pickle.dumps(raised.value))
    assert (copy.code, copy.status, str(copy)) == (ErrorCode("brand_new"), 409, "brand_new: why")


def test_requests_present_the_api_key(node, client):
    assert client.generate_batch("orders", 2) == ["1", "2"]
    assert node.requests[0].headers["Authorization"] == "Bearer tmk_test"


def test_a_closed_client_refuses_calls(client):
    client.close()
    with pytest.raises(RefusedError, match="closed"):
        client.generate("orders")


@pytest.mark.parametrize(
    "urls", [[], "", "no-scheme", "http://", "http://127.0.0.1:80800", "http://user:password@"]
)
def test_malformed_urls_are_rejected(urls):
    with pytest.raises(ValueError, match="node"):
        Client(urls)


def test_a_slow_dns_lookup_ends_at_the_deadline(node, monkeypatch):
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_: node.stopping.wait(10) and [])
    began = time.monotonic()
    with Client(node.url, deadline=0.3) as client, pytest.raises(OutcomeUnknownError):
        client.generate("orders")
    assert time.monotonic() - began < 3


def test_a_call_works_while_the_interpreter_exits(node):
    program = f"""
import atexit, sys
sys.path = {sys.path}
from tidemark_client import Client
atexit.register(Client({node.url!r}).generate, "orders")
"""
    subprocess.run([sys.executable, "-c", program], check=True)
    assert len(node.requests) == 1


def test_a_key_is_trimmed_and_never_printed(node):
    with Client(node.url, "tmk_secret\n") as client:
        client.generate("orders")
    assert node.requests[0].headers["Authorization"] == "Bearer tmk_secret"
    with pytest.raises(ValueError, match="api_key") as raised:
        Client(node.url, "tmk_secret\nsecond line")
    assert "secret" not in str(raised.value)


def test_a_missing_namespace_does_not_mean_the_default_one(client):
    with pytest.raises(TypeError, match="None"):
        client.generate(None)
