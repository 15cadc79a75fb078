import socket
from urllib.parse import urlsplit

import pytest

from tidemark_client import RefusedError
from tidemark_client._test_node import NodeError


@pytest.mark.parametrize("ref", ["a", "b"])
def test_each_function_counts_from_one(tidemark, ref):
    assert tidemark.generate_for("invoices", ref) == "INV-001"


class TestAClass:
    @pytest.fixture(scope="class", autouse=True)
    @staticmethod
    def first_invoice(tidemark):
        tidemark.generate_for("invoices", "first")

    def test_shares_a_tenant(self, tidemark):
        assert tidemark.generate_for("invoices", "second") == "INV-002"


def test_only_the_model_is_copied_and_a_test_can_add_namespaces(tidemark, tidemark_tenant):
    with pytest.raises(RefusedError):
        tidemark.generate("tickets")
    tidemark_tenant.put_namespace("tickets", kind="sequence", start=7)
    assert tidemark.generate("tickets") == "7"


def test_the_redis_address_leads_to_the_tenant(tidemark, tidemark_tenant):
    url = urlsplit(tidemark_tenant.redis_url)
    with socket.create_connection((url.hostname, url.port), timeout=60) as connection:
        connection.sendall(f"AUTH {url.username} {url.password}\r\nINCR visits\r\n".encode())
        with connection.makefile() as replies:
            assert [replies.readline(), replies.readline()] == ["+OK\n", ":1\n"]
    assert tidemark.generate("visits") == "2"


@pytest.mark.parametrize("model", ["", "shpo"])
def test_an_ambiguous_or_unknown_model_is_refused_with_the_choices(request, model):
    with pytest.raises(NodeError, match=r"\['shop', 'support'\]"):
        request.getfixturevalue("_tidemark_node").create_tenant(model)
