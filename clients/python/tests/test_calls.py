"""Slow responses, credentials and time limits, with both clients."""

import asyncio
import signal
import socket
import threading

import pytest

from fakes import DROP, HANG, problem, wait_until
from tidemark_client import (
    AsyncClient,
    Client,
    ErrorCode,
    OutcomeUnknownError,
    RefusedError,
    UnavailableError,
)
from tidemark_client._failures import Failure, call_error
from tidemark_client._wire import Request
from tidemark_client.testing import FakeClient

EXPIRED = problem(401, "credentials_invalid")


def blocking(urls, **options):
    with Client(urls, **options) as client:
        return client.generate("orders")


def with_asyncio(urls, **options):
    async def main():
        async with AsyncClient(urls, **options) as client:
            return await client.generate("orders")

    return asyncio.run(main())


@pytest.fixture(params=[blocking, with_asyncio])
def generate(request):
    return request.param


@pytest.fixture(params=[Exception, TimeoutError])
def time_limit(request):
    def expire(*_):
        raise request.param("time limit")

    previous = signal.signal(signal.SIGUSR1, expire)
    yield pytest.raises(request.param, match=r"^time limit$")
    signal.signal(signal.SIGUSR1, previous)


@pytest.mark.parametrize(("urls", "others"), [(1, problem(503, "x", retry_after=60)), (3, HANG)])
def test_a_slow_response_succeeds_after_the_failover(generate, node, urls, others):
    def slow():
        wait_until(lambda: len(node.requests) > 1)
        return {"id": "first"}

    node.script(slow, others)
    assert generate([f"{node.url}/{n}" for n in range(urls)], deadline=3) == "first"


def test_a_refusal_beside_a_running_attempt_leaves_the_outcome_unknown(generate, node):
    node.script(HANG, problem(403, "not_allowed"))
    with pytest.raises(OutcomeUnknownError, match="not_allowed"):
        generate(node.url, deadline=3)


def test_a_later_failure_does_not_hide_the_final_refusal():
    failures = [Failure(ErrorCode.LEASE_HELD, "", "never"), Failure(ErrorCode("no_quorum"), "")]
    error = call_error(Request("PUT", "/"), failures)
    assert (type(error), error.code) == (RefusedError, ErrorCode.LEASE_HELD)


def test_an_expired_token_is_replaced(generate, node):
    node.script(EXPIRED, {"id": "1"})
    assert generate(node.url, api_key=iter("ab").__next__) == "1"
    assert [each.headers["Authorization"] for each in node.requests] == ["Bearer a", "Bearer b"]


@pytest.mark.parametrize(("tokens", "requests"), [("aab", 1), ("abc", 2)])
def test_a_401_is_repeated_once_and_only_with_a_new_token(generate, node, tokens, requests):
    node.script(EXPIRED)
    with pytest.raises(RefusedError, match="credentials_invalid"):
        generate(node.url, api_key=iter(tokens).__next__)
    assert len(node.requests) == requests


@pytest.mark.parametrize("callback", [lambda: {}["secret"], lambda: "secret\nline", lambda: None])
def test_a_failing_callback_sends_and_prints_nothing(generate, node, callback):
    with pytest.raises(UnavailableError, match="credentials_unavailable") as raised:
        generate(node.url, api_key=callback)
    assert "secret" not in str(raised.value)
    assert not node.requests


def test_a_failing_refresh_leaves_the_outcome_unknown(generate, node):
    node.script(DROP, EXPIRED)
    with pytest.raises(OutcomeUnknownError, match="credentials_unavailable"):
        generate(node.url, api_key=["a"].pop)


def test_a_hanging_callback_ends_at_the_deadline(generate, node):
    event = node.stopping if generate is blocking else asyncio.Event()
    with pytest.raises(UnavailableError, match="TimeoutError"):
        generate(node.url, api_key=event.wait, deadline=0.05)


def test_a_time_limit_ends_a_blocking_call(node, time_limit):
    node.script(lambda: signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1) or HANG)
    with time_limit:
        blocking(node.url)
    assert len(node.requests) == 1


def test_a_time_limit_inside_the_http_library_ends_a_task(node, time_limit, monkeypatch):
    monkeypatch.setattr("anyio.connect_tcp", lambda **_: signal.raise_signal(signal.SIGUSR1))
    with time_limit:
        with_asyncio(node.url)


def test_a_time_limit_does_not_void(time_limit):
    with time_limit, FakeClient().transaction("order-1") as tx:
        signal.raise_signal(signal.SIGUSR1)
    assert tx.state == "open"


def test_a_reused_connection_does_not_wait_for_acks(node, monkeypatch):
    sockets = []
    connect = socket.create_connection

    def record(*arguments, **options):
        sockets.append(connect(*arguments, **options))
        return sockets[-1]

    def reply():
        # Later versions of httpx set the option too, so undo that.
        sockets[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 0)
        return {"ids": ["1"]}

    monkeypatch.setattr(socket, "create_connection", record)
    node.script(reply)
    with Client(node.url) as client:
        client.generate("orders")
        assert sockets[0].getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY)
