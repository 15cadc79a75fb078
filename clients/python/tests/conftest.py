import socket

import pytest

from fakes import FakeNode
from tidemark_client import Client


@pytest.fixture
def node():
    with FakeNode().running() as node:
        yield node


@pytest.fixture
def dead_url():
    """A port that stays bound, so that nothing else can listen on it."""
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{unused.getsockname()[1]}"


@pytest.fixture
def client(node):
    with Client(node.url, "tmk_test") as client:
        yield client


@pytest.fixture
def no_retries(monkeypatch):
    """Avoids a last attempt just before the deadline, which times out on a busy machine."""
    monkeypatch.setattr("tidemark_client._cluster._PAUSE_SECONDS_MIN", 3600)
