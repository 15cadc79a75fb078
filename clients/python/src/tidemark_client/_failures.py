"""What a failed attempt means, and which error a failed call raises."""

import json
import re
import ssl
from dataclasses import dataclass
from typing import Literal

import httpx

from . import _wire as wire
from ._enums import ErrorCode
from ._errors import OutcomeUnknownError, RefusedError, TidemarkError, UnavailableError
from ._interruptions import reraise_signal
from ._runtime import Response

# With asyncio, httpx 0.23 doesn't wrap a certificate error.
_NOT_SENT = (
    httpx.ConnectError,
    httpx.ConnectTimeout,
    httpx.PoolTimeout,
    ssl.SSLCertVerificationError,
)

# Sent by a node that isn't upgraded yet. The node that returned the attempt does accept it.
_ATTEMPT_UNSUPPORTED = "attempt is not a field of this request"


@dataclass
class Failure:
    """Why one attempt failed, and where a retry can help."""

    code: ErrorCode
    detail: str
    retry: Literal["elsewhere", "later", "never"] = "elsewhere"
    outcome_unknown: bool = False
    status: int | None = None
    request_id: str | None = None
    retry_after: float | None = None


def no_response(target: str, error: Exception, started: bool) -> Failure:
    # httpx also lets errors of ssl and anyio through. None may hide an unknown outcome.
    sent = started and not isinstance(error, _NOT_SENT)
    return Failure(ErrorCode.NO_ANSWER, f"{target}: {error!r}", outcome_unknown=sent)


def error_response(response: Response) -> Failure:
    status = response.status
    retry_after = response.headers.get("Retry-After", "")
    failure = Failure(
        ErrorCode(f"http_{status}"),
        "the response is not from a Tidemark node",
        retry="elsewhere" if status >= 500 else "later" if status == 429 else "never",
        # A proxy can fail after it has forwarded the request, but it limits the rate before that.
        outcome_unknown=status >= 500,
        status=status,
        request_id=response.headers.get("X-Request-Id"),
        retry_after=int(retry_after) if re.fullmatch(r"[0-9]{1,9}", retry_after) else None,
    )
    try:
        problem = json.loads(response.body)
        code, outcome = ErrorCode(problem["code"]), wire.text(problem["outcome"])
    except wire.MALFORMED as error:
        reraise_signal(error)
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


def call_error(request: wire.Request, failures: list[Failure]) -> TidemarkError:
    # An overlapping attempt can fail after the final refusal.
    final = [failure for failure in failures if failure.retry == "never"]
    kind: type[TidemarkError] = UnavailableError
    if any(failure.outcome_unknown for failure in failures):
        kind = OutcomeUnknownError
    elif final:
        kind = RefusedError
    # Without any response, report the first attempt: the last had little time left.
    specific = [failure for failure in failures if failure.code is not ErrorCode.NO_ANSWER]
    cause = (final or specific or failures[:1])[-1]
    return kind(
        cause.code,
        cause.detail,
        status=cause.status,
        request_id=cause.request_id,
        retry_after=cause.retry_after,
        idempotency_key=request.idempotency_key,
    )
