"""The client that the settings describe."""

import functools
import sys
import warnings
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from .._client import Client


class _GetClient:
    """Returns the shared client that the setting `TIDEMARK` describes, or the tests' fake.

    Applications also call the methods of `functools.cache` on it.
    """

    def __call__(self) -> Client:
        if _in_tests():
            fake = getattr(settings, "TIDEMARK_FAKE_IN_TESTS", None)
            if fake:
                return _fake_client()
            if fake is None:
                warnings.warn(
                    "these tests issue permanent numbers in the configured Tidemark cluster; set"
                    " TIDEMARK_FAKE_IN_TESTS = True to use a fake, or False if that is intended",
                    RuntimeWarning,
                    stacklevel=2,
                )
        return _real_client()

    def cache_clear(self) -> None:
        """Makes the next call create a client. The previous one stays open."""
        _real_client.cache_clear()
        _fake_client.cache_clear()

    def cache_info(self) -> "functools._CacheInfo":
        return _real_client.cache_info()


get_client = _GetClient()


def reset_clients(setting: str, **_: Any) -> None:
    if setting in ("TIDEMARK", "TIDEMARK_FAKE_IN_TESTS"):
        for client in (_real_client, _fake_client):
            if client.cache_info().currsize:
                client().close()
                client.cache_clear()


@functools.cache
def _real_client() -> Client:
    arguments = getattr(settings, "TIDEMARK", None)
    if not arguments:
        raise ImproperlyConfigured('add the setting TIDEMARK = {"urls": [...], "api_key": ...}')
    return Client(**arguments)


@functools.cache
def _fake_client() -> Client:
    from ..testing import FakeClient  # Only tests load it.

    return FakeClient()


def _in_tests() -> bool:
    # Test runners call setup_test_environment, which sets this. Its public sign, mail.outbox, also
    # appears on a live site with the locmem email backend, where a fake would issue duplicates.
    state = getattr(sys.modules.get("django.test.utils"), "_TestState", None)
    return hasattr(state, "saved_data")
