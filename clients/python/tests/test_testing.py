import asyncio
import datetime as dt
import uuid

import pytest

from tidemark_client import (
    AlreadyCommitted,
    RefusedError,
    Reservation,
    _fake_register,
    _fake_transactions,
)
from tidemark_client.testing import AsyncFakeClient, FakeClient


@pytest.fixture
def fake():
    with FakeClient() as fake:
        yield fake


def test_namespaces_count_and_keys_replay(fake):
    assert fake.generate_batch("orders", 2) == ["1", "2"]
    assert [fake.generate("orders", idempotency_key=key) for key in "aab"] == ["3", "3", "4"]
    with pytest.raises(RefusedError, match="idempotency_key_reused"):
        fake.generate_batch("orders", 2, idempotency_key="a")
    assert next(fake.prefetch("other")) == "1"
    assert uuid.UUID(fake.generate("default"))


def test_documents_are_found_corrected_and_cancelled(fake):
    ref = "ü/.. ?%61"
    assert fake.find_document("invoices", ref) is None
    assert fake.generate_for("invoices", ref) == fake.generate_for("invoices", ref) == "1"
    fake.generate_for("invoices", "refund", corrects="1")
    assert fake.generate_for("invoices", "refund") == "2"
    with pytest.raises(RefusedError, match="ref_conflict"):
        fake.generate_for("invoices", "refund", corrects="2")
    assert fake.cancel_document("invoices", ref=ref).corrected_by == ("2",)
    assert fake.generate_with_state("invoices", ref).state == "cancelled"
    assert [each.id for each in fake.documents("invoices", state="issued")] == ["2"]
    with pytest.raises(NotImplementedError, match="periods"):
        list(fake.documents("invoices", period="2026"))


def test_arguments_that_a_cluster_refuses_are_refused(fake):
    now = dt.datetime.now(dt.timezone.utc)
    with pytest.raises(TypeError, match="ref must be a str"):
        fake.generate_for("invoices", 17)
    with pytest.raises(TypeError, match="not a datetime"):
        fake.generate_for("invoices", "a", date=now)
    with pytest.raises(TypeError, match="not a datetime"):
        fake.transaction("a", [Reservation("invoices", date=now)])


def test_one_name_is_not_taken_for_a_list_of_letters():
    with pytest.raises(TypeError, match="lists of namespaces"):
        FakeClient(unprinted_series="chat")
    with FakeClient(unprinted_series=["chat"]) as fake:
        with pytest.raises(TypeError, match="list of str"):
            fake.next_in_each_series("chat", "ann")
        assert fake.next_in_each_series("chat", (name for name in ["ann", "ann"])) == ["1", "2"]
        assert fake.last_in_series("chat", ["ann", "a"]) == {"ann": "2"}


def test_an_expired_attempt_is_compensated_and_the_next_has_its_own_steps(fake, monkeypatch):
    def a_minute_later(seconds_ahead=0):
        return _fake_register.instant(60 + seconds_ahead)

    def pay():
        with fake.transaction("a", {"invoices": 1}, ttl=60) as tx:
            tx.add_compensation("https://shop.example/refund")
            monkeypatch.setattr(_fake_transactions, "instant", a_minute_later)
        return tx.ids

    with pytest.raises(RefusedError, match="expired"):
        pay()
    assert pay() == ["1"]
    assert [each.due for each in fake.compensations] == [True, False]


def test_an_order_that_is_retried_after_midnight_keeps_its_date(fake):
    first, second = dt.date(2026, 12, 31), dt.date(2027, 1, 1)
    with fake.transaction("a", [Reservation("invoices", date=first)]):
        pass
    retry = fake.transaction("a", [Reservation("invoices", date=second)])
    with pytest.raises(AlreadyCommitted), retry:
        pytest.fail("the body ran")
    with pytest.raises(RefusedError, match="key_reused"), fake.transaction("a", {"invoices": 2}):
        pytest.fail("the body ran")
    assert [each.date for each in fake.documents("invoices")] == [first]


def test_a_void_is_final_and_makes_compensations_due(fake):
    def pay():
        with fake.transaction("order-1") as tx:
            tx.add_compensation("https://shop.example/refund", {"order": 1})
            raise KeyError

    with pytest.raises(KeyError):
        pay()
    with pytest.raises(RefusedError, match="voided"):
        pay()
    assert [(each.body, each.due) for each in fake.compensations] == [({"order": 1}, True)]


def test_a_second_worker_does_not_void_the_first(fake):
    first, second, third = (fake.transaction("order-1", {"invoices": 1}) for _ in range(3))
    with first, pytest.raises(KeyError), second:
        raise KeyError
    assert first.ids == ["1"]
    with pytest.raises(AlreadyCommitted), third:
        pytest.fail("the body ran")
    fake.cancel_transaction("order-1")
    assert [each.state for each in fake.documents("invoices")] == ["cancelled"]


def test_a_lease_has_one_holder(fake):
    with fake.lease("a") as first, pytest.raises(RefusedError, match="lease_held"), fake.lease("a"):
        pytest.fail("the body ran")
    with fake.lease("a") as second:
        assert second.token > first.token


def test_a_holder_has_no_control_characters(fake):
    with pytest.raises(RefusedError, match="holder must"), fake.lease("a", holder="host\n"):
        pytest.fail("the body ran")


def test_the_fake_works_with_asyncio():
    async def main():
        async with AsyncFakeClient() as fake, fake.transaction(reserve={"invoices": 2}) as tx:
            assert await anext(fake.prefetch("orders")) == "1"
        return tx.ids

    assert asyncio.run(main()) == ["1", "2"]
