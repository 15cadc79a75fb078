import type { ErrorCode } from "./codes.js";
import type { ErrorDetails } from "./errors.js";
import { failedToConnect, type HttpResponse } from "./transport.js";
import { asRecord, parse } from "./wire.js";

/** Why one attempt failed, and what to do next. */
export interface Failure extends ErrorDetails {
  next: "failover" | "pause" | "fail";
  outcomeUnknown: boolean;
  timedOut?: boolean;
}

interface Problem {
  code: ErrorCode;
  outcome: string;
  detail?: string;
  retryable?: boolean;
  requestId?: string;
}

const FAILOVER_STATUSES = [500, 502, 503, 504];

/** Sent by a node that isn't upgraded yet. The node that returned the attempt does accept it. */
const ATTEMPT_UNSUPPORTED = "attempt is not a field of this request";

export function noResponse(node: string, cause: unknown, timedOut: boolean): Failure {
  return {
    code: "no_answer",
    detail: `${node}: ${timedOut ? "timed out" : describe(cause)}`,
    cause,
    timedOut,
    next: "failover",
    outcomeUnknown: !failedToConnect(cause),
  };
}

/** Every network error of `fetch` says "fetch failed", so this looks for the cause. */
function describe(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(describe).join(", ");
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? error.message : describe(error.cause);
}

export function errorResponse({ status, retryAfter, body }: HttpResponse): Failure {
  const retryAfterMs = /^\d{1,9}$/.test(retryAfter) ? Number(retryAfter) * 1000 : undefined;
  let problem: Problem;
  try {
    problem = asRecord<Problem>(parse(body), "code", "outcome");
  } catch {
    // A proxy can fail after it has forwarded the request, but it limits the rate before that.
    return {
      code: `http_${status}`,
      detail: "the response is not from a Tidemark node",
      status,
      retryAfterMs,
      next: status >= 500 ? "failover" : status === 429 ? "pause" : "fail",
      outcomeUnknown: status >= 500,
    };
  }
  return {
    code: problem.code,
    detail: problem.detail ?? "",
    requestId: problem.requestId,
    status,
    retryAfterMs,
    next: nextStep(status, problem),
    outcomeUnknown: problem.outcome === "unknown",
  };
}

function nextStep(status: number, { code, detail, retryable }: Problem): Failure["next"] {
  if (FAILOVER_STATUSES.includes(status) || detail === ATTEMPT_UNSUPPORTED) return "failover";
  return retryable && code !== "lease_held" ? "pause" : "fail";
}

/** The last attempt has little time left, and its timeout must not hide the real cause. */
export function moreInformative(earlier: Failure | undefined, later: Failure): Failure {
  if (!earlier || later.status !== undefined) return later;
  return earlier.status !== undefined || later.timedOut ? earlier : later;
}
