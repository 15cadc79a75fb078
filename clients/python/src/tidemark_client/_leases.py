"""Leases that are renewed in the background."""

import datetime as dt
import threading
import time
import uuid

from . import _wire as wire
from ._cluster import Cluster, log
from ._enums import ErrorCode
from ._errors import RefusedError, TidemarkError
from ._forks import current_process
from ._runtime import Event, run_blocking
from ._stopwatch import Stopwatch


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
        # The last grant: its age, and how long it lasts, or 0 if the lease isn't held.
        self._age = Stopwatch()
        self._seconds = 0.0
        self._stop = cluster.runtime.event()
        self._stopped: Event | None = None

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
            return self._seconds_left() > 0

    def _seconds_left(self) -> float:
        """Requires the lock."""
        left = self._seconds - self._age.seconds()
        if left <= 0:
            self._seconds = 0
        return left

    async def _acquire(self) -> None:
        if self._token is not None:
            raise RuntimeError("a lease can be acquired only once; call lease() again")
        body = wire.body(holder=self._holder or str(uuid.uuid4()), ttl=self._ttl)
        request = wire.Request("PUT", self._path, body)
        self._age = Stopwatch()
        self._token, self._seconds = await self._cluster.call(request, wire.lease)
        self._process = current_process()
        renewals = self._keep(request, self._age, self._seconds / 3)
        self._stopped = self._cluster.runtime.spawn(renewals)

    async def _keep(self, request: wire.Request, age: Stopwatch, interval: float) -> None:
        try:
            while not await self._stop.wait(interval - age.seconds()):
                age = Stopwatch()
                if not self.held or not await self._renew(request, age):
                    log.warning("lost lease %s", self.name)
                    return
        finally:
            self._expire()

    async def _renew(self, request: wire.Request, age: Stopwatch) -> bool:
        """Returns false if the lease is lost."""
        with self._lock:
            end = time.monotonic() + self._seconds_left()
        try:
            token, seconds = await self._cluster.call(request, wire.lease, end)
        except TidemarkError as error:
            log.warning("couldn't renew lease %s: %s", self.name, error)
            return not isinstance(error, RefusedError) and error.code is not ErrorCode.LEASE_HELD
        if token != self._token:
            # The request acquired the lease anew, so someone else may have held it meanwhile.
            self._expire()
            await self._delete(token)
            return False
        with self._lock:
            if self._seconds_left() > 0:
                self._age, self._seconds = age, seconds
        return True

    def _expire(self) -> None:
        with self._lock:
            self._seconds = 0

    async def _release(self) -> None:
        if self._process != current_process():
            return
        self._stop.set()
        self._expire()
        # A renewal that arrives after the release would acquire the lease again.
        if self._stopped is not None:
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
