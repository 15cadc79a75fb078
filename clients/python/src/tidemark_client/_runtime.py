"""All that differs between threads and asyncio.

The client's logic is written once, as coroutines that await only a `Runtime`. `ThreadRuntime`
blocks instead of suspending, so `run_blocking` can run them without an event loop.
"""

import asyncio
import contextlib
import contextvars
import inspect
import os
import socket
import ssl
import threading
import time
from collections.abc import AsyncGenerator, Callable, Coroutine, Iterable
from concurrent import futures
from dataclasses import dataclass
from typing import Any, Protocol, TypeVar, cast

import httpx

from ._forks import PerProcess, current_process
from ._interruptions import reraise_signal
from ._loops import PerLoop

T = TypeVar("T")
Job = Coroutine[Any, Any, None]
CaFile = str | os.PathLike[str] | None

# Further requests wait outside httpx, whose pool stalls when hundreds queue in it.
_REQUESTS_PER_NODE_MAX = 20
_UNLIMITED = httpx.Limits(max_connections=None, max_keepalive_connections=None)
# Bounds the threads that a hanging callback can occupy.
_CALLBACKS_MAX = 20
_CANCELLATIONS_MAX = 10
_BUSY = "all connections to this node are busy"


@dataclass(frozen=True)
class Response:
    status: int
    headers: httpx.Headers
    body: bytes


class Work:
    """A request or callback in the background. The future's result is its value or its error.

    Errors are returned, so whatever is raised while the caller waits is meant for the caller.
    """

    future: "futures.Future[Any] | asyncio.Future[Any]"
    # False while it waits for its turn. If it is false after `finish`, the work never runs.
    started = False

    def finish(self) -> Any:
        """Returns the value or the error, and cancels the work if it has neither yet."""
        if self.future.cancel() or self.future.cancelled():
            return TimeoutError("no response in time")
        return self.future.result()


class Event(Protocol):
    def set(self) -> None:
        """Wakes all current and future waiters."""

    def is_set(self) -> bool:
        """Returns whether the event is set."""

    async def wait(self, seconds: float) -> bool:
        """Returns whether the event was set in time."""


class Runtime(Protocol):
    def send(self, request: httpx.Request, patience: float, seconds: float) -> Work:
        """Starts a request. The caller fails over after `patience`, and stops after `seconds`."""

    def invoke(self, callback: Callable[[], object], seconds: float) -> Work:
        """Starts a callback of the application, for which the caller waits up to `seconds`."""

    async def wait(self, works: Iterable[Work], seconds: float) -> None:
        """Returns when one is done or the time is up. There must be at least one."""

    async def sleep(self, seconds: float) -> None:
        """Pauses the caller."""

    def event(self) -> Event:
        """Creates an event that is not set."""

    def local(self, create: Callable[[], T]) -> PerProcess[T] | PerLoop[T]:
        """Creates a value for each process or event loop, because jobs can't move between them."""

    def spawn(self, job: Job) -> Event:
        """Runs a job in the background. The event is set however it ends, even before it starts."""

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


def tls_context(ca_file: CaFile) -> ssl.SSLContext:
    try:
        return ssl.create_default_context(cafile=ca_file)
    except OSError as error:
        reraise_signal(error)
        raise ValueError(f"ca_file must be the path of a PEM file of CAs: {error}") from error


def _disable_nagle(response: httpx.Response) -> None:
    # httpx 0.23 writes headers and body apart, and has no socket options. On a reused connection,
    # the body would wait 40 ms for a delayed ACK. asyncio sets this option by itself.
    if stream := response.extensions.get("network_stream"):
        with contextlib.suppress(OSError):  # The node may have closed the connection.
            stream.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)


def _set_timeout(request: httpx.Request, patience: float, seconds: float) -> None:
    # TCP and TLS time out before the attempt does, which proves that nothing was sent.
    timeout = httpx.Timeout(seconds, connect=patience / 3)
    request.extensions = {"timeout": timeout.as_dict()}


def _run_on_thread(work: Work, job: Callable[[], object]) -> Work:
    # httpx limits neither a DNS lookup nor the sum of its reads, so another thread blocks.
    work.future = futures.Future()

    def run() -> None:
        try:
            result = job()
        except Exception as error:
            reraise_signal(error)
            result = error
        with contextlib.suppress(futures.InvalidStateError):  # It was cancelled.
            work.future.set_result(result)

    context = contextvars.copy_context()  # Tracing libraries keep the current span there.
    try:
        threading.Thread(target=context.run, args=(run,), name="tidemark", daemon=True).start()
    except RuntimeError as error:  # No thread can start, for example in an atexit handler.
        reraise_signal(error)
        run()
    return work


class _ThreadEvent:
    def __init__(self) -> None:
        self._event = threading.Event()

    def set(self) -> None:
        self._event.set()

    def is_set(self) -> bool:
        return self._event.is_set()

    async def wait(self, seconds: float) -> bool:
        return self._event.wait(seconds)


class ThreadRuntime:
    def __init__(self, tls: ssl.SSLContext) -> None:
        # On a shared connection, a child could read the IDs that its parent requested.
        self._http = PerProcess(
            lambda: httpx.Client(verify=tls, limits=_UNLIMITED, trust_env=False)
        )
        self._slots: PerProcess[dict[bytes, threading.Semaphore]] = PerProcess(dict)
        self._callbacks = PerProcess(lambda: threading.Semaphore(_CALLBACKS_MAX))

    def send(self, request: httpx.Request, patience: float, seconds: float) -> Work:
        node = request.url.netloc
        slots = self._slots.get().setdefault(node, threading.Semaphore(_REQUESTS_PER_NODE_MAX))
        caller = threading.get_ident()
        work = Work()

        def exchange() -> Response:
            if not slots.acquire(timeout=patience):
                raise httpx.PoolTimeout(_BUSY)
            work.future.add_done_callback(lambda _: slots.release())
            work.started = True  # Before the check, because the caller cancels and then reads it.
            if work.future.cancelled():
                raise httpx.PoolTimeout(_BUSY)
            # Without a thread of its own, an attempt must end before the next can start.
            _set_timeout(
                request, patience, patience if threading.get_ident() == caller else seconds
            )
            return self._exchange(request, work, time.monotonic() + seconds)

        return _run_on_thread(work, exchange)

    def invoke(self, callback: Callable[[], object], seconds: float) -> Work:
        slots = self._callbacks.get()

        def run() -> object:
            if not slots.acquire(timeout=seconds):
                raise TimeoutError("earlier calls of the callback haven't returned")
            try:
                return callback()
            finally:
                slots.release()

        return _run_on_thread(Work(), run)

    async def wait(self, works: Iterable[Work], seconds: float) -> None:
        pending = [cast("futures.Future[Any]", work.future) for work in works]
        futures.wait(pending, seconds, futures.FIRST_COMPLETED)

    def _exchange(self, request: httpx.Request, work: Work, end: float) -> Response:
        with contextlib.closing(self._http.get().send(request, stream=True)) as response:
            _disable_nagle(response)
            body = bytearray()
            for chunk in response.iter_bytes():
                if work.future.cancelled() or time.monotonic() > end:
                    raise TimeoutError("the response is too slow")
                body += chunk
            return Response(response.status_code, response.headers, bytes(body))

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def event(self) -> Event:
        return _ThreadEvent()

    def local(self, create: Callable[[], T]) -> PerProcess[T]:
        return PerProcess(create)

    def spawn(self, job: Job) -> Event:
        ended = _ThreadEvent()

        def run() -> None:
            try:
                run_blocking(job)
            finally:
                ended.set()

        threading.Thread(target=run, name="tidemark", daemon=True).start()
        return ended

    async def shield(self, job: Job) -> None:
        await job

    async def close(self) -> None:
        self._http.get().close()


class _AsyncioEvent:
    def __init__(self) -> None:
        self._event = asyncio.Event()

    def set(self) -> None:
        self._event.set()

    def is_set(self) -> bool:
        return self._event.is_set()

    async def wait(self, seconds: float) -> bool:
        # Before Python 3.12, asyncio.wait_for can lose a cancellation.
        waiter = asyncio.create_task(self._event.wait())
        try:
            await asyncio.wait([waiter], timeout=seconds)
        finally:
            waiter.cancel()
        return self._event.is_set()


class _Connections:
    """The connections of one event loop. They are closed when it shuts down."""

    def __init__(self, tls: ssl.SSLContext) -> None:
        self._tls = tls
        self._http = self._create_pool()
        self._slots: dict[bytes, asyncio.Semaphore] = {}
        self._closer: AsyncGenerator[None, None] | None = None

    def _create_pool(self) -> httpx.AsyncClient:
        return httpx.AsyncClient(verify=self._tls, limits=_UNLIMITED, trust_env=False)

    async def exchange(self, request: httpx.Request, work: Work) -> Response:
        if self._closer is None:
            self._closer = self._close_at_shutdown()
            await anext(self._closer)
        node = request.url.netloc
        async with self._slots.setdefault(node, asyncio.Semaphore(_REQUESTS_PER_NODE_MAX)):
            work.started = True
            response = await self._http.send(request)
        return Response(response.status_code, response.headers, response.content)

    async def close(self) -> None:
        await self._http.aclose()

    async def _close_at_shutdown(self) -> AsyncGenerator[None, None]:
        # A loop has no shutdown hook, but `asyncio.run` finishes the generators that were started.
        process = current_process()
        try:
            yield
        finally:
            if process == current_process() and not self._http.is_closed:
                # The application's own generators finish too, and may still send requests.
                used, self._http = self._http, self._create_pool()
                await used.aclose()


class AsyncioRuntime:
    def __init__(self, tls: ssl.SSLContext) -> None:
        self._connections = PerLoop(lambda: _Connections(tls))
        self._tasks: PerLoop[set[asyncio.Task[Any]]] = PerLoop(set)

    def send(self, request: httpx.Request, patience: float, seconds: float) -> Work:
        _set_timeout(request, patience, seconds)
        work = Work()
        return self._run_as_task(work, lambda: self._connections.get().exchange(request, work))

    def invoke(self, callback: Callable[[], object], seconds: float) -> Work:
        async def run() -> object:
            if inspect.iscoroutinefunction(callback):
                return await callback()
            value = await asyncio.to_thread(callback)
            return await value if inspect.isawaitable(value) else value

        return self._run_as_task(Work(), run)

    def _run_as_task(self, work: Work, job: Callable[[], Coroutine[Any, Any, object]]) -> Work:
        # httpx can lose a cancellation, so it never runs in the caller's task.
        async def run() -> object:
            try:
                return await job()
            except Exception as error:
                reraise_signal(error)
                return error

        work.future = self._start(run())
        return work

    async def wait(self, works: Iterable[Work], seconds: float) -> None:
        pending = [cast("asyncio.Future[Any]", work.future) for work in works]
        await asyncio.wait(pending, timeout=seconds, return_when=asyncio.FIRST_COMPLETED)

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def event(self) -> Event:
        return _AsyncioEvent()

    def local(self, create: Callable[[], T]) -> PerLoop[T]:
        return PerLoop(create)

    def spawn(self, job: Job) -> Event:
        # A task that is cancelled before its first step runs no `finally` of its own.
        ended = _AsyncioEvent()
        self._start(job).add_done_callback(lambda _: ended.set())
        return ended

    def _start(self, job: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        tasks = self._tasks.get()
        task = asyncio.create_task(job, name="tidemark")
        tasks.add(task)
        task.add_done_callback(tasks.discard)
        return task

    async def shield(self, job: Job) -> None:
        await asyncio.shield(self._start(job))

    async def close(self) -> None:
        for _ in range(_CANCELLATIONS_MAX):  # httpx can lose one.
            if tasks := [task for task in self._tasks.get() if task.cancel()]:
                await asyncio.wait(tasks, timeout=0.1)
        await self._connections.get().close()
