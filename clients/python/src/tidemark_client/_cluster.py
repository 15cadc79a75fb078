"""Failover and retries."""

import json
import logging
import math
import random
import re
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Generic, TypeVar

import httpx

from . import _wire as wire
from ._enums import ErrorCode
from ._errors import TidemarkError
from ._failures import Failure, call_error, error_response, no_response
from ._interruptions import reraise_signal
from ._leader import LeaderGuess
from ._runtime import Response, Runtime, Work

T = TypeVar("T")

log = logging.getLogger("tidemark_client")

_PAUSE_SECONDS_MIN = 0.05
_PAUSE_SECONDS_MAX = 1.0
# A shorter attempt would only time out, and so make a known outcome unknown.
_ATTEMPT_SECONDS_MIN = 0.05
_AVOID_SECONDS = 30.0
_IN_FLIGHT_MAX = 3
_HEADERS = {"Accept": "application/json", "Content-Type": "application/json"}

# Independent of the application's seed, which all its processes may share.
_random = random.SystemRandom()


@dataclass
class _Node:
    url: str
    avoid_until: float = -math.inf


@dataclass
class _Attempt:
    node: _Node
    work: Work
    start: float
    authorization: str | None


class Cluster:
    """Sends each request to the nodes until it succeeds, is refused, or reaches its deadline."""

    def __init__(
        self,
        runtime: Runtime,
        urls: str | Iterable[str],
        api_key: str | Callable[[], object] | None,
        deadline: float,
    ) -> None:
        if not 0 < deadline < math.inf:
            raise ValueError(f"deadline must be a positive number of seconds, not {deadline}")
        self.runtime = runtime
        self.deadline = deadline
        self.closed = False
        self._nodes = [_node(url) for url in (urls.split(",") if isinstance(urls, str) else urls)]
        if not self._nodes:
            raise ValueError("urls must name at least one node")
        _random.shuffle(self._nodes)
        self.leader = LeaderGuess([node.url for node in self._nodes])
        self.callback = api_key if callable(api_key) else None
        self.authorization = _bearer(api_key) if api_key and not callable(api_key) else None

    async def close(self) -> None:
        self.closed = True
        await self.runtime.close()

    async def call(
        self, request: wire.Request, parse: Callable[[wire.Json], T], end: float = math.inf
    ) -> T:
        """Returns the parsed response. `end` is a monotonic time that shortens the deadline."""
        end = min(end, time.monotonic() + self.deadline)
        return await _Call(self, request, parse, end).run()

    async def find(self, path: str, parse: Callable[[wire.Json], T], absent: ErrorCode) -> T | None:
        try:
            return await self.call(wire.Request("GET", path), parse)
        except TidemarkError as error:
            if error.code is absent:
                return None
            raise

    def preferred_nodes(self) -> list[_Node]:
        now = time.monotonic()
        return sorted(self._nodes, key=lambda node: max(node.avoid_until, now))


class _Call(Generic[T]):
    """The attempts of one call. A slow one keeps running while the next starts."""

    def __init__(
        self, cluster: Cluster, request: wire.Request, parse: Callable[[wire.Json], T], end: float
    ) -> None:
        self._cluster = cluster
        self._runtime = cluster.runtime
        self._request = request
        self._parse = parse
        self._end = end
        self._authorization = cluster.authorization
        self._may_refresh = cluster.callback is not None
        self._callback_error: Exception | None = None
        self._running: list[_Attempt] = []
        self._failures: list[Failure] = []
        self._results: list[T] = []
        self._decided = False  # By a result or a final refusal.

    async def run(self) -> T:
        try:
            if await self._authorize():
                await self._try_nodes()
            while self._running and not self._decided and time.monotonic() < self._end:
                await self._wait(self._end, self._running[0])
            while self._running and not self._results:
                self._finish(self._running[0])
        finally:
            for attempt in self._running:
                attempt.work.future.cancel()
        if self._results:
            return self._results[0]
        raise call_error(self._request, self._failures) from self._callback_error

    async def _authorize(self) -> bool:
        """Calls the credential callback, if there is one. Returns false if it fails."""
        if self._cluster.callback is None or self._cluster.closed:
            return True
        seconds = max(self._end - time.monotonic(), 0)
        work = self._runtime.invoke(self._cluster.callback, seconds)
        try:
            await self._runtime.wait([work], seconds)
        finally:
            value = work.finish()
        if not isinstance(value, Exception):
            try:
                self._authorization = _bearer(value)
                return True
            except (TypeError, ValueError) as error:
                reraise_signal(error)
                value = error
        self._callback_error = value
        # The error's message may hold a secret.
        detail = f"the api_key callback failed with {type(value).__name__}"
        self._failures.append(Failure(ErrorCode.CREDENTIALS_UNAVAILABLE, detail))
        return False

    async def _try_nodes(self) -> None:
        """Returns when no further attempt can help."""
        backoff = _PAUSE_SECONDS_MIN
        while True:
            retry_afters: list[float] = []
            usual = self._cluster.preferred_nodes()
            guess = self._cluster.leader.url if self._request.durable else None
            for node in sorted(usual, key=lambda node: node.url != guess):
                used = self._authorization
                failure = await self._try(node)
                if used != self._authorization and self._may_retry():
                    failure = await self._try(node)
                if not self._may_retry():
                    return
                if failure is None:
                    continue
                if failure.status == 429 and node.url == guess != usual[0].url:
                    continue  # Rate quotas are per node.
                if failure.retry_after is not None:
                    retry_afters.append(failure.retry_after)
                if failure.retry == "later":
                    break
            pause = max(backoff / 2, min(retry_afters, default=0)) + _random.uniform(0, backoff / 2)
            if not self._may_retry(pause):
                return
            await self._wait(time.monotonic() + pause)
            if not self._may_retry():
                return
            backoff = min(2 * backoff, _PAUSE_SECONDS_MAX)

    def _may_retry(self, pause: float = 0) -> bool:
        in_time = time.monotonic() + pause + _ATTEMPT_SECONDS_MIN <= self._end
        return in_time and not self._decided and self._callback_error is None

    async def _try(self, node: _Node) -> Failure | None:
        """Starts an attempt, and returns its failure if that comes in a third of the time left."""
        if self._cluster.closed:
            self._failures.append(
                Failure(ErrorCode.CLIENT_CLOSED, "the client was closed", "never")
            )
            self._decided = True
            return None
        if len(self._running) == _IN_FLIGHT_MAX:
            self._finish(self._running[-1])  # The older ones are closer to their responses.
            if self._decided:
                return None
        start = time.monotonic()
        patience = max((self._end - start) / 3, _ATTEMPT_SECONDS_MIN)
        work = self._runtime.send(self._outgoing(node), patience, 3 * patience)
        attempt = _Attempt(node, work, start, self._authorization)
        self._running.append(attempt)
        failure = await self._wait(start + patience, attempt)
        if attempt in self._running and not self._decided:
            if not work.started:
                return self._finish(attempt)
            self._cluster.leader.observe(node.url, None, start)
            node.avoid_until = time.monotonic() + _AVOID_SECONDS
        return failure

    def _outgoing(self, node: _Node) -> httpx.Request:
        request = self._request
        headers = {**_HEADERS, **request.headers}
        if self._authorization is not None:
            headers["Authorization"] = self._authorization
        if request.idempotency_key is not None:
            headers["Idempotency-Key"] = wire.header("idempotency_key", request.idempotency_key)
        url = node.url + request.path
        return httpx.Request(request.method, url, headers=headers, content=request.body)

    async def _wait(self, until: float, awaited: _Attempt | None = None) -> Failure | None:
        """Handles responses until that time, a decision, or the failure of `awaited`."""
        while not self._decided:
            seconds = until - time.monotonic()
            if done := next((each for each in self._running if each.work.future.done()), None):
                failure = self._finish(done)
                if failure and failure.status == 401:
                    await self._refresh(done, failure)
                if done is awaited:
                    return failure
            elif seconds <= 0:
                break
            elif self._running:
                await self._runtime.wait([each.work for each in self._running], seconds)
            else:
                await self._runtime.sleep(seconds)
        return None

    async def _refresh(self, attempt: _Attempt, refusal: Failure) -> None:
        """A 401 is final only if the callback has nothing newer than what the attempt sent."""
        if self._may_refresh:
            self._may_refresh = False
            await self._authorize()
        if self._callback_error is not None or attempt.authorization != self._authorization:
            refusal.retry = "elsewhere"
            self._decided = False

    def _finish(self, attempt: _Attempt) -> Failure | None:
        """Records how an attempt ended, and cancels it if it hasn't."""
        self._running.remove(attempt)
        node = attempt.node
        result = self._result(attempt)
        if not isinstance(result, Failure):
            node.avoid_until = -math.inf
            self._results.append(result)
            self._decided = True
            return None
        self._failures.append(result)
        if result.retry == "never":
            self._decided = True
        elif not self._decided:
            self._cluster.leader.observe(node.url, None, attempt.start)
            if result.retry == "elsewhere":
                node.avoid_until = time.monotonic() + _AVOID_SECONDS
        return result

    def _result(self, attempt: _Attempt) -> T | Failure:
        url = attempt.node.url
        target = f"{self._request.method} {url}{self._request.path}"
        response: Response | Exception = attempt.work.finish()
        if isinstance(response, Exception):
            return no_response(target, response, attempt.work.started)
        if not 200 <= response.status < 300:
            return error_response(response)
        if self._request.durable:
            self._cluster.leader.observe(
                url, response.headers.get("Tidemark-Leader"), attempt.start
            )
        try:
            fields = json.loads(response.body)
            for warning in fields.get("warnings") or ():
                log.warning("%s", warning)
            return self._parse(fields)
        except wire.MALFORMED as error:
            reraise_signal(error)
            return no_response(target, error, started=True)


def _bearer(api_key: object) -> str:
    if not isinstance(api_key, str):
        raise TypeError(f"api_key must be a str, not {type(api_key).__name__}")
    return "Bearer " + wire.header("api_key", api_key.strip())


def _node(url: str) -> _Node:
    url = url.strip().rstrip("/")
    if "@" in url:
        raise ValueError("a node's URL must not have a user or password; use api_key")
    try:
        if re.fullmatch(r"(?i)https?://[^\s?#]+", url):
            parsed = httpx.URL(url)
            if parsed.host and 0 <= (parsed.port or 0) <= 65535:
                return _Node(url)
    except httpx.InvalidURL as error:
        raise ValueError(f"{url!r} is not a valid URL: {error}") from error
    raise ValueError(f"{url!r} is not a node address such as http://10.0.0.1:8080")
