"""Leases that are renewed in the background."""

import datetime as dt
import math
import threading
import time
import uuid

from . import _wire as wire
from ._cluster import Cluster, log
from ._enums import ErrorCode
from ._errors import RefusedError, TidemarkError
from ._forks import current_process
from ._runtime import run_blocking


class _Lease:
    def __init__(
        self, cluster: Cluster, name: str, ttl: float | dt.timedelta, holder: str | None
    ) -> None:
        self.name = name
        self._cluster = cluster
        self._path = wire.path("/v1/leases/{}", name)
        self._ttl = wire.ttl(ttl)
        self._holder = holder
        self._process: tuple[int, int] | None = None
        self._token: int | None = None
        # Keeps a late renewal from reviving a lease that `held` has reported as lost.
        self._lock = threading.Lock()
        self._expires = -math.inf
        self._stop = cluster.runtime.event()
        self._stopped = cluster.runtime.event()

    @property
    def token(self) -> int:
        """The fencing token. The lease is a safe lock only if the protected resource checks it."""
        if self._token is None:
            raise RuntimeError("the lease is not acquired yet; use it in a with statement")
        return self._token

    @property
    def held(self) -> bool:
        """Whether this process still holds the lease. A lost lease stays lost."""
        if self._process != current_process():
            return False
        with self._lock:
            return time.monotonic() < self._expires

    async def _acquire(self) -> None:
        if self._token is not None:
            raise RuntimeError("a lease can be acquired only once; call lease() again")
        body = wire.body(holder=self._holder or str(uuid.uuid4()), ttl=self._ttl)
        request = wire.Request("PUT", self._path, body)
        began = time.monotonic()
        self._token, seconds = await self._cluster.call(request, wire.lease)
        self._expires = began + seconds
        self._process = current_process()
        self._cluster.runtime.spawn(self._keep(request, began, seconds / 3))

    async def _keep(self, request: wire.Request, began: float, interval: float) -> None:
        try:
            while not await self._stop.wait(began + interval - time.monotonic()):
                began = time.monotonic()
                if not self.held or not await self._renew(request, began):
                    log.warning("lost lease %s", self.name)
                    return
        finally:
            self._expire()
            self._stopped.set()

    async def _renew(self, request: wire.Request, began: float) -> bool:
        """Returns false if the lease is lost."""
        try:
            token, seconds = await self._cluster.call(request, wire.lease, self._expires)
        except TidemarkError as error:
            log.warning("couldn't renew lease %s: %s", self.name, error)
            return not isinstance(error, RefusedError) and error.code is not ErrorCode.LEASE_HELD
        if token != self._token:
            # The request acquired the lease anew, so someone else may have held it meanwhile.
            self._expire()
            await self._delete(token)
            return False
        with self._lock:
            if time.monotonic() < self._expires:
                self._expires = began + seconds
        return True

    def _expire(self) -> None:
        with self._lock:
            self._expires = -math.inf

    async def _release(self) -> None:
        if self._process != current_process():
            return
        self._stop.set()
        self._expire()
        # A renewal that arrives after the release would acquire the lease again.
        await self._stopped.wait(self._cluster.deadline)
        await self._delete(self.token)

    async def _delete(self, token: int) -> None:
        request = wire.Request("DELETE", self._path + wire.query({"token": token}))
        try:
            await self._cluster.call(request, lambda response: bool(response["released"]))
        except TidemarkError as error:
            log.warning("couldn't release lease %s, which will expire: %s", self.name, error)


class Lease(_Lease):
    """The result of `Client.lease`."""

    def __enter__(self) -> "Lease":
        run_blocking(self._acquire())
        return self

    def __exit__(self, *_: object) -> None:
        run_blocking(self._release())


class AsyncLease(_Lease):
    """The result of `AsyncClient.lease`."""

    async def __aenter__(self) -> "AsyncLease":
        await self._acquire()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._cluster.runtime.shield(self._release())
