"""All that differs between threads and asyncio.

The client's logic is written once, as coroutines that await only a `Runtime`. `ThreadRuntime`
blocks instead of suspending, so `run_blocking` can run them without an event loop.
"""

import asyncio
import contextlib
import contextvars
import os
import ssl
import threading
import time
from collections.abc import Coroutine
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any, Protocol, TypeVar, cast

import httpx

from ._forks import PerProcess

T = TypeVar("T")
Job = Coroutine[Any, Any, None]
CaFile = str | os.PathLike[str] | None

# Further requests wait outside httpx, whose pool stalls when hundreds queue in it.
_REQUESTS_PER_NODE_MAX = 20
_UNLIMITED = httpx.Limits(max_connections=None, max_keepalive_connections=None)
_BUSY = "all connections to this node are busy"


@dataclass(frozen=True)
class Response:
    status: int
    headers: httpx.Headers
    body: bytes


class Event(Protocol):
    def set(self) -> None:
        """Wakes all current and future waiters."""

    async def wait(self, seconds: float) -> bool:
        """Returns whether the event was set in time."""


class Runtime(Protocol):
    async def send(self, request: httpx.Request, seconds: float) -> Response:
        """Sends a request once. `seconds` limits the wait for its turn, and then the exchange."""

    async def sleep(self, seconds: float) -> None:
        """Pauses the caller."""

    def event(self) -> Event:
        """Creates an event that is not set."""

    def spawn(self, job: Job) -> object:
        """Runs a job in the background."""

    async def shield(self, job: Job) -> None:
        """Runs a job that continues if the calling task is cancelled."""

    async def close(self) -> None:
        """Closes the connections."""


def run_blocking(coroutine: Coroutine[Any, Any, T]) -> T:
    try:
        coroutine.send(None)
    except StopIteration as finished:
        return cast(T, finished.value)
    coroutine.close()
    raise RuntimeError("a blocking call awaited something other than its runtime")


def _tls_context(ca_file: CaFile) -> ssl.SSLContext:
    try:
        return ssl.create_default_context(cafile=ca_file)
    except OSError as error:
        raise ValueError(f"ca_file must be the path of a PEM file of CAs: {error}") from error


def _set_timeout(request: httpx.Request, seconds: float) -> None:
    # TCP and TLS time out before the attempt does, which proves that nothing was sent.
    timeout = httpx.Timeout(seconds, connect=seconds / 3)
    request.extensions = {"timeout": timeout.as_dict()}


class _ThreadEvent:
    def __init__(self) -> None:
        self._event = threading.Event()

    def set(self) -> None:
        self._event.set()

    async def wait(self, seconds: float) -> bool:
        return self._event.wait(seconds)


class ThreadRuntime:
    def __init__(self, ca_file: CaFile) -> None:
        tls = _tls_context(ca_file)
        # On a shared connection, a child could read the IDs that its parent requested.
        self._http = PerProcess(
            lambda: httpx.Client(verify=tls, limits=_UNLIMITED, trust_env=False)
        )
        self._slots: PerProcess[dict[bytes, threading.Semaphore]] = PerProcess(dict)

    async def send(self, request: httpx.Request, seconds: float) -> Response:
        node = request.url.netloc
        slots = self._slots.get().setdefault(node, threading.Semaphore(_REQUESTS_PER_NODE_MAX))
        if not slots.acquire(timeout=seconds):
            raise httpx.PoolTimeout(_BUSY)
        try:
            return self._exchange_on_thread(request, seconds)
        finally:
            slots.release()

    def _exchange_on_thread(self, request: httpx.Request, seconds: float) -> Response:
        # httpx limits neither a DNS lookup nor the sum of its reads, so another thread blocks.
        response: Future[Response] = Future()

        def exchange() -> None:
            try:
                response.set_result(self._exchange(request, seconds))
            except Exception as error:
                response.set_exception(error)

        context = contextvars.copy_context()  # Tracing libraries keep the current span there.
        thread = threading.Thread(
            target=context.run, args=(exchange,), name="tidemark", daemon=True
        )
        try:
            thread.start()
        except RuntimeError:  # No thread can start, for example in an atexit handler.
            return self._exchange(request, seconds)
        thread.join(seconds)
        return response.result(timeout=0)

    def _exchange(self, request: httpx.Request, seconds: float) -> Response:
        end = time.monotonic() + seconds
        _set_timeout(request, seconds)
        with contextlib.closing(self._http.get().send(request, stream=True)) as response:
            body = bytearray()
            for chunk in response.iter_bytes():
                if time.monotonic() > end:
                    raise TimeoutError("the response is too slow")
                body += chunk
            return Response(response.status_code, response.headers, bytes(body))

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def event(self) -> Event:
        return _ThreadEvent()

    def spawn(self, job: Job) -> None:
        threading.Thread(target=run_blocking, args=(job,), name="tidemark", daemon=True).start()

    async def shield(self, job: Job) -> None:
        await job

    async def close(self) -> None:
        self._http.get().close()


class _AsyncioEvent:
    def __init__(self) -> None:
        self._event = asyncio.Event()

    def set(self) -> None:
        self._event.set()

    async def wait(self, seconds: float) -> bool:
        with contextlib.suppress(asyncio.TimeoutError):
            await asyncio.wait_for(self._event.wait(), seconds)
        return self._event.is_set()


class AsyncioRuntime:
    def __init__(self, ca_file: CaFile) -> None:
        tls = _tls_context(ca_file)
        self._http = PerProcess(
            lambda: httpx.AsyncClient(verify=tls, limits=_UNLIMITED, trust_env=False)
        )
        self._tasks: PerProcess[set[asyncio.Task[None]]] = PerProcess(set)
        self._slots: PerProcess[dict[bytes, asyncio.Semaphore]] = PerProcess(dict)

    async def send(self, request: httpx.Request, seconds: float) -> Response:
        _set_timeout(request, seconds)
        node = request.url.netloc
        slots = self._slots.get().setdefault(node, asyncio.Semaphore(_REQUESTS_PER_NODE_MAX))
        try:
            await asyncio.wait_for(slots.acquire(), seconds)
        except asyncio.TimeoutError:
            raise httpx.PoolTimeout(_BUSY) from None
        try:
            response = await asyncio.wait_for(self._http.get().send(request), seconds)
        finally:
            slots.release()
        return Response(response.status_code, response.headers, response.content)

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def event(self) -> Event:
        return _AsyncioEvent()

    def spawn(self, job: Job) -> asyncio.Task[None]:
        tasks = self._tasks.get()
        task = asyncio.create_task(job, name="tidemark")
        tasks.add(task)
        task.add_done_callback(tasks.discard)
        return task

    async def shield(self, job: Job) -> None:
        await asyncio.shield(self.spawn(job))

    async def close(self) -> None:
        tasks = list(self._tasks.get())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        await self._http.get().aclose()
