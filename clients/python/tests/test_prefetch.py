import multiprocessing
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from fakes import problem
from tidemark_client import RefusedError


def test_threads_get_distinct_ids_from_few_requests(node, client):
    ids = client.prefetch("orders")
    with ThreadPoolExecutor(8) as pool:
        assert len(set(pool.map(next, [ids] * 2000))) == 2000
    assert len(node.requests) < 20


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_forked_child_shares_neither_ids_nor_connections(node, client):
    ids = client.prefetch("orders")
    assert next(ids) == "1"
    context = multiprocessing.get_context("fork")
    taken = context.Queue()
    child = context.Process(target=lambda: taken.put(next(ids)), daemon=True)
    child.start()
    assert taken.get(timeout=10) == "11"
    child.join(10)
    assert next(ids) == "2"
    assert node.requests[0].port != node.requests[1].port


@pytest.mark.parametrize("clock", ["monotonic", "time"])
def test_old_ids_are_discarded_by_either_clock(client, monkeypatch, clock):
    ids = client.prefetch("orders")
    assert next(ids) == "1"
    read = getattr(time, clock)
    monkeypatch.setattr(time, clock, lambda: read() + 61)
    assert next(ids) == "11"


def test_a_refusal_reaches_the_caller_and_the_source_recovers(node, client):
    node.script(problem(400, "idempotency_key_required"))
    ids = client.prefetch("invoices")
    with pytest.raises(RefusedError):
        next(ids)
    node.script()
    assert next(ids) == "1"


def test_the_rest_of_a_daily_quota_is_served(node, client):
    reached = problem(429, "limit_reached", retryable=True, retry_after="3600")
    node.script(reached, reached, {"ids": ["8", "9"]}, reached)
    ids = client.prefetch("orders")
    assert [next(ids), next(ids)] == ["8", "9"]
    assert [request.body["count"] for request in node.requests[:3]] == [10, 5, 2]


def test_the_last_ids_of_a_sequence_are_served(node, client):
    exhausted = problem(507, "sequence_exhausted")
    node.script(exhausted, exhausted, {"ids": ["8", "9"]}, exhausted)
    ids = client.prefetch("orders")
    assert [next(ids), next(ids)] == ["8", "9"]
    assert [request.body["count"] for request in node.requests[:3]] == [10, 5, 2]
    with pytest.raises(RefusedError, match="sequence_exhausted"):
        next(ids)


def test_a_quiet_shop_burns_one_batch_and_prefetches_again_when_demand_returns(
    node, client, monkeypatch
):
    ids = client.prefetch("orders")

    def take_after(seconds):
        now = time.time() + seconds
        monkeypatch.setattr(time, "time", lambda: now)
        return int(next(ids))

    assert [take_after(seconds) for seconds in (0, 61, 61, 61)] == [1, 11, 12, 13]
    assert [take_after(10) for _ in range(30)] == list(range(14, 44))
    assert {request.body["count"] for request in node.requests[1:]} == {1}
    assert [take_after(0) for _ in range(100)] == list(range(44, 144))
    assert len(node.requests) < 34 + 20


def test_a_busy_caller_of_a_distant_node_prefetches_again(node, client, monkeypatch):
    ids = client.prefetch("orders")
    assert next(ids) == "1"
    later = time.time() + 61
    monkeypatch.setattr(time, "time", lambda: later + 9 * len(node.requests))

    assert len({next(ids) for _ in range(100)}) == 100
    assert len(node.requests) < 50
