"""Failover and retries."""

import json
import logging
import math
import random
import re
import ssl
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Literal, TypeVar

import httpx

from . import _wire as wire
from ._enums import ErrorCode
from ._errors import OutcomeUnknownError, RefusedError, TidemarkError, UnavailableError
from ._leader import LeaderGuess
from ._runtime import Response, Runtime

T = TypeVar("T")

log = logging.getLogger("tidemark_client")

_PAUSE_SECONDS_MIN = 0.05
_PAUSE_SECONDS_MAX = 1.0
# A shorter attempt would only time out, and so make a known outcome unknown.
_ATTEMPT_SECONDS_MIN = 0.05
_AVOID_SECONDS = 30.0

# With asyncio, httpx 0.23 doesn't wrap a certificate error.
_NOT_SENT = (
    httpx.ConnectError,
    httpx.ConnectTimeout,
    httpx.PoolTimeout,
    ssl.SSLCertVerificationError,
)

# Sent by a node that isn't upgraded yet. The node that returned the attempt does accept it.
_ATTEMPT_UNSUPPORTED = "attempt is not a field of this request"

# Independent of the application's seed, which all its processes may share.
_random = random.SystemRandom()


@dataclass
class _Node:
    url: str
    avoid_until: float = -math.inf


@dataclass
class _Failure:
    """Why one attempt failed, and where a retry can help."""

    code: ErrorCode
    detail: str
    retry: Literal["elsewhere", "later", "never"] = "elsewhere"
    outcome_unknown: bool = False
    status: int | None = None
    request_id: str | None = None
    retry_after: float | None = None


class Cluster:
    """Sends each request to the nodes until it succeeds, is refused, or reaches its deadline."""

    def __init__(
        self, runtime: Runtime, urls: str | Iterable[str], api_key: str | None, deadline: float
    ) -> None:
        if not 0 < deadline < math.inf:
            raise ValueError(f"deadline must be a positive number of seconds, not {deadline}")
        self.runtime = runtime
        self.deadline = deadline
        self._closed = False
        self._nodes = [_node(url) for url in (urls.split(",") if isinstance(urls, str) else urls)]
        if not self._nodes:
            raise ValueError("urls must name at least one node")
        _random.shuffle(self._nodes)
        self._leader = LeaderGuess([node.url for node in self._nodes])
        self._headers = {"Accept": "application/json", "Content-Type": "application/json"}
        if api_key:
            self._headers["Authorization"] = "Bearer " + wire.header("api_key", api_key.strip())

    async def close(self) -> None:
        self._closed = True
        await self.runtime.close()

    async def call(
        self, request: wire.Request, parse: Callable[[wire.Json], T], end: float = math.inf
    ) -> T:
        """Returns the parsed response. `end` is a monotonic time that shortens the deadline."""
        end = min(end, time.monotonic() + self.deadline)
        failures: list[_Failure] = []
        backoff = _PAUSE_SECONDS_MIN
        while True:
            retry_afters: list[float] = []
            usual = self._preferred_nodes()
            guess = self._leader.url if request.durable else None
            for node in sorted(usual, key=lambda node: node.url != guess):
                start = time.monotonic()
                result = await self._attempt(node, request, parse, end)
                if not isinstance(result, _Failure):
                    node.avoid_until = -math.inf
                    return result
                failures.append(result)
                if result.retry != "never":
                    self._leader.observe(node.url, None, start)
                if result.retry == "elsewhere":
                    node.avoid_until = time.monotonic() + _AVOID_SECONDS
                if result.retry == "never" or time.monotonic() + _ATTEMPT_SECONDS_MIN > end:
                    raise _error(request, failures)
                if result.status == 429 and node.url == guess != usual[0].url:
                    continue  # Rate quotas are per node.
                if result.retry_after is not None:
                    retry_afters.append(result.retry_after)
                if result.retry == "later":
                    break
            pause = max(backoff / 2, min(retry_afters, default=0)) + _random.uniform(0, backoff / 2)
            if time.monotonic() + pause + _ATTEMPT_SECONDS_MIN > end:
                raise _error(request, failures)
            await self.runtime.sleep(pause)
            backoff = min(2 * backoff, _PAUSE_SECONDS_MAX)

    async def find(self, path: str, parse: Callable[[wire.Json], T], absent: ErrorCode) -> T | None:
        try:
            return await self.call(wire.Request("GET", path), parse)
        except TidemarkError as error:
            if error.code is absent:
                return None
            raise

    def _preferred_nodes(self) -> list[_Node]:
        now = time.monotonic()
        return sorted(self._nodes, key=lambda node: max(node.avoid_until, now))

    async def _attempt(
        self, node: _Node, request: wire.Request, parse: Callable[[wire.Json], T], end: float
    ) -> T | _Failure:
        if self._closed:
            return _Failure(ErrorCode.CLIENT_CLOSED, "the client was closed", retry="never")
        headers = dict(self._headers)
        if request.idempotency_key is not None:
            headers["Idempotency-Key"] = wire.header("idempotency_key", request.idempotency_key)
        url = node.url + request.path
        outgoing = httpx.Request(request.method, url, headers=headers, content=request.body)
        start = time.monotonic()
        seconds = max((end - start) / 3, _ATTEMPT_SECONDS_MIN)
        try:
            response = await self.runtime.send(outgoing, seconds)
            if not 200 <= response.status < 300:
                return _error_response(response)
            fields = json.loads(response.body)
            for warning in fields.get("warnings") or ():
                log.warning("%s", warning)
            if request.durable:
                self._leader.observe(node.url, response.headers.get("Tidemark-Leader"), start)
            return parse(fields)
        except Exception as error:
            # httpx also lets errors of ssl and anyio through. None may hide an unknown outcome.
            detail = f"{request.method} {url}: {error!r}"
            sent = not isinstance(error, _NOT_SENT)
            return _Failure(ErrorCode.NO_ANSWER, detail, outcome_unknown=sent)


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


def _error_response(response: Response) -> _Failure:
    status = response.status
    retry_after = response.headers.get("Retry-After", "")
    failure = _Failure(
        ErrorCode(f"http_{status}"),
        "the response is not from a Tidemark node",
        retry="elsewhere" if status >= 500 else "never",
        # A proxy can fail after it has forwarded the request.
        outcome_unknown=status >= 500,
        status=status,
        request_id=response.headers.get("X-Request-Id"),
        retry_after=int(retry_after) if re.fullmatch(r"[0-9]{1,9}", retry_after) else None,
    )
    try:
        problem = json.loads(response.body)
        code, outcome = ErrorCode(problem["code"]), wire.text(problem["outcome"])
    except wire.MALFORMED:
        return failure
    failure.code = code
    failure.detail = problem.get("detail", "")
    failure.outcome_unknown = outcome != "refused"
    if status in (500, 502, 503, 504) or failure.detail == _ATTEMPT_UNSUPPORTED:
        failure.retry = "elsewhere"
    elif problem.get("retryable") and code is not ErrorCode.LEASE_HELD:
        failure.retry = "later"
    else:
        failure.retry = "never"
    return failure


def _error(request: wire.Request, failures: list[_Failure]) -> TidemarkError:
    kind: type[TidemarkError] = UnavailableError
    if any(failure.outcome_unknown for failure in failures):
        kind = OutcomeUnknownError
    elif failures[-1].retry == "never":
        kind = RefusedError
    # Without any response, report the first attempt: the last had little time left.
    specific = [failure for failure in failures if failure.code is not ErrorCode.NO_ANSWER]
    cause = specific[-1] if specific else failures[0]
    return kind(
        cause.code,
        cause.detail,
        status=cause.status,
        request_id=cause.request_id,
        retry_after=cause.retry_after,
        idempotency_key=request.idempotency_key,
    )
