"""Fixtures that give each test class a new tenant on a real node. pytest loads this by itself.

The node starts when a test first needs it, and ends with pytest, also if that is killed.
"""

# Every project that has the client loads this, so importing it must need nothing of pytest 7.
from __future__ import annotations

from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pytest

from ._client import Client
from ._test_node import Node, NodeError, Tenant, find_launcher

__all__ = ["Tenant"]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("tidemark_home", "The directory of `tidemark` (default: TIDEMARK_HOME, or PATH).")
    parser.addini("tidemark_definitions", "The file whose namespaces each new tenant gets.")
    parser.addini("tidemark_model", "The file's tenant to copy, if several have namespaces.")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    report = (yield).get_result()
    node = (getattr(item, "funcargs", None) or {}).get("_tidemark_node")
    if report.failed and node and (log := node.log()):
        report.sections.append(("Standard error of the Tidemark node", log))


@pytest.fixture(scope="session")
def _tidemark_node(pytestconfig: pytest.Config) -> Iterator[Node]:
    try:
        launcher = find_launcher(_path(pytestconfig, "tidemark_home"))
        node = Node(launcher, _path(pytestconfig, "tidemark_definitions"))
    except NodeError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None
    yield node
    node.close()


@pytest.fixture(scope="class")
def tidemark_tenant(_tidemark_node: Node, pytestconfig: pytest.Config) -> Tenant:
    """A new tenant on a real node, for each test class, and for each test outside a class."""
    try:
        return _tidemark_node.create_tenant(pytestconfig.getini("tidemark_model"))
    except NodeError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None


@pytest.fixture(scope="class")
def tidemark(tidemark_tenant: Tenant) -> Iterator[Client]:
    """A client of `tidemark_tenant`."""
    with Client(tidemark_tenant.url, tidemark_tenant.api_key) as client:
        yield client


def _path(config: pytest.Config, setting: str) -> Path | None:
    """Reads a path, which is relative to the file of settings."""
    text: str = config.getini(setting)
    base = config.inipath.parent if config.inipath else config.rootpath
    return base / Path(text).expanduser() if text else None
