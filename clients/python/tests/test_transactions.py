import datetime as dt
import multiprocessing

import pytest

from fakes import DROP, problem, transaction
from tidemark_client import AlreadyCommitted, OutcomeUnknownError, RefusedError, Reservation
from tidemark_client.testing import FakeClient


def test_a_block_commits_its_attempt(node, client):
    node.script(transaction("open"), {"id": "cp_1"}, transaction("committed", ["001"]))
    with client.transaction("order-1", {"invoices": 1}, ttl=dt.timedelta(minutes=1)) as tx:
        assert tx.add_compensation(node.url, {"order": 1}) == "cp_1"
    assert tx.ids == ["001"]
    assert [request.body for request in node.requests] == [
        {"reserve": [{"namespace": "invoices", "count": 1}], "ttl": "60s"},
        {"url": node.url, "body": {"order": 1}, "attempt": "7"},
        {"attempt": "7"},
    ]


def test_a_transaction_without_an_id_is_opened_with_one_key(node, client):
    node.script(DROP, transaction("open"), transaction("committed"))
    with client.transaction(reserve=[Reservation("invoices", date=dt.date(2026, 1, 2))]):
        first, second = node.requests
    assert first.headers["Idempotency-Key"]
    assert first.headers["Idempotency-Key"] == second.headers["Idempotency-Key"]
    assert second.body["reserve"][0]["date"] == "2026-01-02"


@pytest.mark.parametrize("void", [transaction("voided"), problem(403, "not_allowed")])
def test_an_exception_voids_and_is_raised_even_if_the_void_fails(node, client, void):
    node.script(transaction("open"), void)
    with pytest.raises(KeyError), client.transaction("order-1"):
        raise KeyError("personal data")
    assert node.requests[-1].path == "/v1/transactions/order-1/void"
    assert node.requests[-1].body == {"attempt": "7", "reason": "the block raised KeyError"}


def test_a_committed_order_skips_the_body(node, client):
    node.script(transaction("committed", ["001"]))
    with pytest.raises(AlreadyCommitted) as raised, client.transaction("order-1"):
        pytest.fail("the body ran")
    assert raised.value.transaction.ids == ["001"]


@pytest.mark.parametrize("state", ["voided", "cancelled", "unknown", "brand_new"])
def test_any_other_ended_order_is_refused(node, client, state):
    node.script(transaction(state))
    with pytest.raises(RefusedError, match="transaction_ended"), client.transaction("order-1"):
        pytest.fail("the body ran")
    assert len(node.requests) == 1


def test_an_unknown_commit_is_never_voided(node, client):
    node.script(transaction("open"), problem(503, "no_quorum", outcome="unknown", retry_after=60))
    with pytest.raises(OutcomeUnknownError), client.transaction("order-1"):
        pass
    assert [request.path for request in node.requests[1:]] == ["/v1/transactions/order-1/commit"]


def test_a_committed_inner_block_does_not_pass_for_the_outer_one(node, client):
    node.script(transaction("open"), transaction("committed"), transaction("voided"))
    with (
        pytest.raises(RuntimeError, match="inner"),
        client.transaction("order-1"),
        client.transaction("order-2"),
    ):
        pytest.fail("the body ran")
    assert node.requests[-1].path == "/v1/transactions/order-1/void"


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_forked_child_that_exits_does_not_void(node, client):
    node.script(transaction("open"), transaction("committed"))
    with client.transaction("order-1") as tx:
        child = multiprocessing.get_context("fork").Process(
            target=tx.__exit__, args=(KeyError, KeyError())
        )
        child.start()
        child.join(10)
        assert (child.exitcode, len(node.requests)) == (0, 1)


def test_a_malformed_id_or_key_opens_nothing(node, client):
    with pytest.raises(TypeError, match="str, not int"):
        client.transaction(7)
    with pytest.raises(ValueError, match="idempotency_key"), client.transaction(idempotency_key=""):
        pytest.fail("the body ran")
    assert not node.requests


def test_only_the_void_of_a_block_spares_a_shared_attempt(node, client):
    node.script(transaction("open"))
    with pytest.raises(KeyError), client.transaction("order-1") as tx:
        raise KeyError
    assert tx.state == "open"
    client.void_transaction("order-1")
    assert [each.headers["Tidemark-Void"] for each in node.requests[1:]] == ["unless-shared", None]


@pytest.mark.parametrize("error", [KeyboardInterrupt(), SystemExit(), OutcomeUnknownError("x", "")])
def test_an_interruption_or_an_error_of_the_client_does_not_void(error):
    client = FakeClient()
    with pytest.raises(type(error)), client.transaction("plain") as plain:
        raise error
    with pytest.raises(KeyError), client.transaction("wrapped") as wrapped:
        raise KeyError from error
    assert plain.state == wrapped.state == "open"


def test_bytes_are_sent_as_text(node, client):
    node.script(transaction("open"))
    with client.transaction("order-1") as tx:
        tx.add_compensation(node.url, b'{"order":1}')
    assert node.requests[1].body["body"] == '{"order":1}'


def test_an_id_of_none_and_ids_before_the_commit_warn():
    with pytest.warns(RuntimeWarning, match="id is None"):
        block = FakeClient().transaction(None, {"invoices": 1})
    with block as tx, pytest.warns(RuntimeWarning, match="after the block"):
        assert tx.ids == []


def test_only_a_listed_exception_keeps_the_order_open_for_a_retry():
    with FakeClient() as fake:

        def pay(order, error=None):
            with fake.transaction(order, {"invoices": 1}, keep_open_on=[TimeoutError]) as tx:
                tx.add_compensation("https://shop.example/refund")
                if error:
                    raise error
            return tx.ids

        with pytest.raises(TimeoutError):
            pay("retried", TimeoutError)
        assert pay("retried") == ["1"]
        with pytest.raises(KeyError):
            pay("declined", KeyError)
        assert [each.due for each in fake.compensations] == [False, True]
