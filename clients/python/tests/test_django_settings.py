import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from django.test import override_settings, utils

import django_site  # noqa: F401
from tidemark_client.django import get_client

PYTHON = Path(__file__).resolve().parents[1]
SHOP = PYTHON / "examples/django_shop"


@pytest.fixture(autouse=True)
def _cluster(node):
    with override_settings(TIDEMARK={"urls": node.url, "api_key": lambda: "fresh"}):
        yield


@pytest.fixture
def in_tests():
    get_client()  # An application may use the client while it starts.
    utils.setup_test_environment()
    yield
    utils.teardown_test_environment()


def test_clearing_the_cache_replaces_the_client_without_closing_it():
    with get_client() as first:
        get_client.cache_clear()
        assert get_client.cache_info().currsize == 0
        assert get_client() is not first
        assert first.generate_for("invoices", "a")


def test_each_override_of_the_setting_starts_a_new_fake(node, in_tests):
    for _ in range(2):
        with override_settings(TIDEMARK_FAKE_IN_TESTS=True):
            assert [get_client().generate("invoices") for _ in range(2)] == ["1", "2"]
    assert not node.requests


@override_settings(TIDEMARK_FAKE_IN_TESTS=True)
def test_the_fake_is_never_used_outside_tests(node):
    get_client().generate_for("invoices", "a")
    assert node.requests[0].headers["Authorization"] == "Bearer fresh"


@pytest.mark.filterwarnings("error::RuntimeWarning")
def test_a_real_cluster_in_tests_gets_a_warning_unless_it_is_intended(in_tests):
    with pytest.warns(RuntimeWarning, match="TIDEMARK_FAKE_IN_TESTS"):
        get_client()
    with override_settings(TIDEMARK_FAKE_IN_TESTS=False):
        get_client()


def test_the_example_passes_its_tests_without_the_cluster(node):
    environment = {**os.environ, "PYTHONPATH": str(PYTHON / "src"), "TIDEMARK_ENDPOINTS": node.url}
    environment.pop("SHOP_POSTGRES_DATABASE", None)
    command = [sys.executable, "manage.py", "test"]
    subprocess.run(command, cwd=SHOP, env=environment, check=True, timeout=120)
    assert not node.requests


def test_the_guide_quotes_the_examples():
    guide = (PYTHON / "../../docs/guides/own-database.md").read_text()
    spring = (PYTHON / "../spring-boot-starter/src/test").rglob("InvoiceNumbering.java")
    sources = "".join("".join(file.read_text().split()) for file in [*SHOP.rglob("*.py"), *spring])
    quotes = re.findall(r"```(?:python|java)\n(.*?)```", guide, re.DOTALL)
    assert quotes
    for quote in quotes:
        assert "".join(quote.split()) in sources, quote
