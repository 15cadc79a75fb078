import asyncio
import contextlib

import pytest

from fakes import DROP, HANG, transaction, wait_until
from tidemark_client import AsyncClient, OutcomeUnknownError, UnavailableError


def run(url, scenario, **options):
    async def main():
        async with AsyncClient(url, **options) as client:
            return await scenario(client)

    return asyncio.run(main())


def test_a_lost_response_is_retried(node):
    node.script(DROP, {"id": "001"})
    assert run(node.url, lambda client: client.generate_for("invoices", "a")) == "001"


@pytest.mark.usefixtures("no_retries")
def test_a_silent_node_differs_from_a_dead_one(node, dead_url):
    node.script(HANG)
    with pytest.raises(OutcomeUnknownError):
        run(node.url, lambda client: client.generate("orders"), deadline=3)
    with pytest.raises(UnavailableError):
        run(dead_url, lambda client: client.generate("orders"), deadline=30)


def test_cancelling_the_body_leaves_the_transaction_open(node):
    async def scenario(client):
        async with client.transaction("order-1"):
            asyncio.current_task().cancel()
            await asyncio.Event().wait()

    node.script(transaction("open"), transaction("voided"))
    with pytest.raises(asyncio.CancelledError):
        run(node.url, scenario)
    assert len(node.requests) == 1


def test_tasks_get_distinct_prefetched_ids(node):
    async def scenario(client):
        ids = client.prefetch("orders")
        return await asyncio.gather(*(anext(ids) for _ in range(200)))

    assert len(set(run(node.url, scenario))) == 200


def test_a_task_renews_a_lease(node):
    async def scenario(client):
        async with client.lease("report", 4) as lease:
            await asyncio.to_thread(wait_until, lambda: len(node.requests) >= 2)
            assert lease.held

    node.script({"token": "5", "ttl_remaining_millis": 4000, "released": True})
    run(node.url, scenario)
    assert node.requests[-1].method == "DELETE"


def test_a_burst_of_calls_shares_few_connections(node, monkeypatch):
    # On a busy machine, idle connections would expire during the burst and be replaced.
    monkeypatch.setattr("tidemark_client._runtime._UNLIMITED.keepalive_expiry", None)

    def scenario(client):
        return asyncio.gather(*(client.generate("orders") for _ in range(300)))

    assert len(set(run(node.url, scenario, deadline=60))) == 300
    assert len({request.port for request in node.requests}) <= 20


@pytest.mark.parametrize("prefetch", [False, True])
def test_a_cancellation_is_never_lost(node, prefetch):
    async def scenario(client):
        for ticks in range(40):
            call = anext(client.prefetch("orders")) if prefetch else client.generate("orders")
            task = asyncio.create_task(call)
            for _ in range(ticks):
                await asyncio.sleep(0)
            if task.cancel():
                with pytest.raises(asyncio.CancelledError):
                    await task

    run(node.url, scenario)


def run_and_abandon_the_loop(coroutine):
    """Unlike `asyncio.run`, this leaves the loop's tasks pending."""
    with contextlib.closing(asyncio.new_event_loop()) as loop:
        loop.set_exception_handler(lambda *_: None)
        return loop.run_until_complete(coroutine)


@pytest.mark.filterwarnings("ignore::ResourceWarning", "ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("invoke", [asyncio.run, run_and_abandon_the_loop])
def test_each_invocation_can_have_its_own_event_loop(node, invoke):
    client = AsyncClient(node.url)
    ids = client.prefetch("orders")

    async def prefetched():
        return await anext(ids)

    assert [int(invoke(prefetched())) for _ in range(40)] == list(range(1, 41))
    before = len(node.requests)
    for _ in range(3):
        invoke(client.generate("orders"))
    assert len(node.requests) == before + 3


def test_a_loop_closes_its_connections_when_it_ends(node, monkeypatch):
    closed = []
    monkeypatch.setattr(node, "close_request", lambda request: closed.append(request.close()))
    client = AsyncClient(node.url)
    asyncio.run(client.generate("orders"))
    wait_until(lambda: closed)


@pytest.mark.filterwarnings("ignore::ResourceWarning")
def test_a_generator_can_send_requests_while_its_loop_shuts_down(node):
    client = AsyncClient(node.url, deadline=3)
    ids = []

    async def stream():
        try:
            yield await client.generate("orders")
        finally:
            ids.append(await client.generate("orders"))

    async def read_first(generator):
        ids.append(await anext(generator))

    unfinished = stream()
    asyncio.run(read_first(unfinished))
    assert ids == ["1", "2"]


def cancel_other_tasks():
    for task in asyncio.all_tasks() - {asyncio.current_task()}:
        task.cancel()


def test_a_refill_that_is_cancelled_before_it_starts_is_replaced(node):
    async def scenario(client):
        ids = client.prefetch("orders")
        first = [await anext(ids) for _ in range(6)]
        cancel_other_tasks()
        return first + [await anext(ids) for _ in range(6)]

    assert run(node.url, scenario) == [str(number) for number in range(1, 13)]


def test_a_lease_is_released_although_its_renewals_were_cancelled_before_they_started(node):
    async def scenario(client):
        async with client.lease("report"):
            cancel_other_tasks()
            asyncio.get_running_loop().call_later(30, asyncio.current_task().cancel)

    node.script({"token": "5", "ttl_remaining_millis": 30_000, "released": True})
    run(node.url, scenario, deadline=3600)
    assert node.requests[-1].method == "DELETE"
