import type { Failure } from "./failure.js";
import { checkHeader } from "./wire.js";

export interface CredentialRequest {
  /** Whether the last value just got a 401, so that a cached one must be replaced. */
  refresh: boolean;
  /** Is aborted when the client stops waiting. */
  signal: AbortSignal;
}

/** Returns an API key or a token. It runs for every call, also concurrently, so it should cache. */
export type CredentialCallback = (request: CredentialRequest) => string | Promise<string>;

/** Waits for the callback until the time is up or the caller aborts. */
export async function obtainCredential(
  callback: CredentialCallback,
  refresh: boolean,
  timeoutMs: number,
  signal: AbortSignal | undefined,
): Promise<string | Failure> {
  const controller = new AbortController();
  const abort = () => controller.abort();
  const abandoned = Promise.withResolvers<Failure>();
  controller.signal.addEventListener("abort", () => abandoned.resolve(failure("timed out")));
  const obtain = async () => {
    const value = await callback({ refresh, signal: controller.signal });
    if (typeof value !== "string") return failure("returned no string");
    return checkHeader("a credential", value.trim());
  };
  const timer = setTimeout(abort, Math.max(1, timeoutMs));
  signal?.addEventListener("abort", abort);
  try {
    return await Promise.race([abandoned.promise, obtain()]);
  } catch (cause) {
    // The cause's message may hold a secret, and this one may be logged.
    return { ...failure("failed"), cause };
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
}

function failure(what: string): Failure {
  const detail = `the credentials callback ${what}`;
  return { code: "credentials_unavailable", detail, next: "pause", outcomeUnknown: false };
}
