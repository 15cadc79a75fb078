import type { ErrorCode } from "./codes.js";
import type { Transaction } from "./transaction-snapshot.js";

export interface ErrorDetails {
  code: ErrorCode;
  detail: string;
  status?: number;
  requestId?: string;
  retryAfterMs?: number;
  idempotencyKey?: string;
  transaction?: Transaction;
  cause?: unknown;
}

/** A call failed, after every retry that could help. The subclass says what you may conclude. */
export abstract class TidemarkError extends Error {
  abstract readonly kind: "refused" | "unavailable" | "unknown";
  readonly code: ErrorCode;
  readonly status: number | undefined;
  /** Identifies the request in the node's log. */
  readonly requestId: string | undefined;
  readonly retryAfterMs: number | undefined;
  /** Repeat the call with this key within a day, and it takes effect at most once. */
  readonly idempotencyKey: string | undefined;
  /** The transaction of a failed block, as opening it returned it. */
  transaction: Transaction | undefined;

  constructor(details: ErrorDetails) {
    super(`${details.code}: ${details.detail}`, "cause" in details ? { cause: details.cause } : {});
    this.code = details.code;
    this.status = details.status;
    this.requestId = details.requestId;
    this.retryAfterMs = details.retryAfterMs;
    this.idempotencyKey = details.idempotencyKey;
    this.transaction = details.transaction;
  }
}

/** The request had no effect, and a retry would be refused too. */
export class RefusedError extends TidemarkError {
  override readonly name = "RefusedError";
  readonly kind = "refused";
}

/** The request had no effect, and may succeed later. */
export class UnavailableError extends TidemarkError {
  override readonly name = "UnavailableError";
  readonly kind = "unavailable";
}

/** The request may have taken effect. Repeat it to find out, before you undo anything. */
export class OutcomeUnknownError extends TidemarkError {
  override readonly name = "OutcomeUnknownError";
  readonly kind = "unknown";
}

/** The reason with which the client aborts a signal. */
export class Interruption extends Error {}

/** Returns whether an error stems from an abort or from the client, however it was wrapped. */
export function isAbortOrClientError(error: unknown): boolean {
  // Iteration visits what is added meanwhile, and ends even if the causes form a cycle.
  const chain = new Set([error]);
  for (const link of chain) {
    if (typeof link !== "object" || link === null) continue;
    if (link instanceof TidemarkError || link instanceof Interruption) return true;
    const { name, code, cause, errors } = link as Record<string, unknown>;
    // Axios replaces the signal's reason with an error that has this code.
    if (name === "AbortError" || code === "ERR_CANCELED") return true;
    if (name === "TimeoutError" && link instanceof DOMException) return true;
    chain.add(cause);
    if (Array.isArray(errors)) for (const each of errors) chain.add(each);
  }
  return false;
}

export function hasCode(error: unknown, ...codes: ErrorCode[]): boolean {
  return error instanceof TidemarkError && codes.includes(error.code);
}

export async function unlessMissing<T>(code: ErrorCode, found: Promise<T>): Promise<T | undefined> {
  try {
    return await found;
  } catch (error) {
    if (hasCode(error, code)) return undefined;
    throw error;
  }
}
