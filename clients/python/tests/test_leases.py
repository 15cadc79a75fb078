import time

import pytest

from fakes import DROP, problem, wait_until
from tidemark_client import RefusedError

GRANTED = {"token": "5", "ttl_remaining_millis": 1000, "released": True}
HELD = problem(409, "lease_held", retryable=True)


def test_a_lease_is_renewed_beyond_its_ttl_and_released(node, client):
    node.script({**GRANTED, "ttl_remaining_millis": 4000})
    with client.lease("report", 4) as lease:
        wait_until(lambda: len(node.requests) >= 5)
        assert lease.held
    assert not lease.held
    *renewals, release = node.requests
    assert len({request.body["holder"] for request in renewals}) == 1
    assert (release.method, release.path) == ("DELETE", "/v1/leases/report?token=5")


def test_a_held_lease_is_refused_at_once(node, client):
    node.script(HELD)
    with pytest.raises(RefusedError), client.lease("report"):
        pytest.fail("the body ran")
    assert len(node.requests) == 1


@pytest.mark.parametrize("renewal", [HELD, DROP, {**GRANTED, "token": "6"}])
def test_a_lease_is_lost_unless_its_token_is_renewed(node, client, renewal):
    node.script(GRANTED, renewal)
    with client.lease("report", 1) as lease:
        wait_until(lambda: not lease.held)
        assert lease.token == 5
        node.script(GRANTED)


def test_a_lease_expires_while_the_machine_is_suspended_and_stays_lost(node, client, monkeypatch):
    node.script({**GRANTED, "ttl_remaining_millis": 600_000})
    with client.lease("report", 600) as lease:
        assert lease.held
        wall = time.time
        with monkeypatch.context() as patch:
            patch.setattr(time, "time", lambda: wall() + 601)
            assert not lease.held
        assert not lease.held
