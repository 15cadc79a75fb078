import { randomInt } from "node:crypto";
import { Attempts, type Exchange } from "./attempts.js";
import { type CredentialCallback, obtainCredential } from "./credentials.js";
import { OutcomeUnknownError, RefusedError, UnavailableError } from "./errors.js";
import { errorResponse, type Failure, noResponse } from "./failure.js";
import { LeaderGuess } from "./leader.js";
import { fetchTransport, privateCaTransport, type Transport } from "./transport.js";
import { warn } from "./warnings.js";
import { checkHeader, type JsonObject, parse } from "./wire.js";

export interface ClientOptions {
  /** An API key or a token. */
  apiKey?: string | undefined;
  /** Supplies a key or token that changes. Can't be combined with `apiKey`. */
  credentials?: CredentialCallback | undefined;
  /** The time for one call, including its retries; 10 seconds by default. */
  deadlineMs?: number | undefined;
  /** PEM certificates to trust instead of Node's own. Can't be combined with `fetch`. */
  ca?: string | Uint8Array | undefined;
  /** Replaces the global `fetch`, for example for tracing. It must not retry. */
  fetch?: typeof fetch | undefined;
}

export interface CallOptions {
  /** Overrides the client's deadline. */
  deadlineMs?: number | undefined;
  /**
   * Aborts the call. It then rejects with an `OutcomeUnknownError` if it may have taken effect, and
   * otherwise with the signal's reason.
   */
  signal?: AbortSignal | undefined;
}

/** A request that is safe to retry: it is idempotent, or at worst burns IDs. */
export interface Call<T> {
  method: "GET" | "PUT" | "POST" | "DELETE";
  path: string;
  body?: object;
  headers?: Record<string, string>;
  idempotencyKey?: string;
  /** Whether it is a POST that only a key makes durable: for IDs without a ref, or a read. */
  plain?: boolean;
  /** Throws if a successful response is malformed. */
  read: (response: JsonObject) => T;
}

const PAUSE_MS_MIN = 50;
const PAUSE_MS_MAX = 1_000;
const TIMER_MS_MAX = 2 ** 31 - 1;

/** The next attempt starts after the remaining time divided by this number. */
const ATTEMPT_TIME_DIVISOR = 3;

/** A round with less time could time out needlessly, and turn "unavailable" into "unknown". */
export const ROUND_MS_MIN = 200;

/** Retries calls across the nodes until they succeed, are refused, or reach their deadline. */
export class Cluster {
  readonly deadlineMs: number;
  readonly #transport: Transport;
  readonly #leader: LeaderGuess;
  readonly #apiKey: string | undefined;
  readonly #credentials: CredentialCallback | undefined;

  /** In order of preference: shuffled to spread the load, with failed nodes moved to the end. */
  #nodes: string[] = [];

  constructor(urls: readonly string[], options: ClientOptions) {
    const { apiKey, credentials, deadlineMs = 10_000, ca, fetch } = options;
    if (urls.length === 0) throw new TypeError("the client needs at least one URL");
    if (ca !== undefined && fetch) throw new TypeError("ca can't be combined with fetch");
    if (apiKey && credentials) throw new TypeError("apiKey can't be combined with credentials");
    if (credentials && typeof credentials !== "function") {
      throw new TypeError("credentials must be a function; pass a fixed key as apiKey");
    }
    for (const node of new Set(urls.map(baseUrl))) {
      this.#nodes.splice(randomInt(this.#nodes.length + 1), 0, node);
    }
    this.#leader = new LeaderGuess(this.#nodes);
    if (apiKey) this.#apiKey = checkHeader("apiKey", apiKey.trim());
    this.#credentials = credentials;
    this.deadlineMs = checkDeadline(deadlineMs);
    this.#transport = ca === undefined ? fetchTransport(fetch) : privateCaTransport(ca);
  }

  async send<T>(call: Call<T>, options: CallOptions = {}): Promise<T> {
    const { signal, deadlineMs = this.deadlineMs } = options;
    const { idempotencyKey } = call;
    const durable = call.plain ? idempotencyKey !== undefined : call.method !== "GET";
    const end = performance.now() + checkDeadline(deadlineMs);
    const leftMs = () => end - performance.now();
    const attempts = new Attempts(this.#prepare(call), this.#apiKey, signal);
    const tryNodes = async (refresh: boolean): Promise<Failure | undefined> => {
      if (this.#credentials && !signal?.aborted) {
        const credential = await obtainCredential(this.#credentials, refresh, leftMs(), signal);
        if (typeof credential !== "string") return credential;
        attempts.useCredential(credential);
      }
      await this.#retry(attempts, durable, leftMs);
      return attempts.refusal ?? attempts.failure;
    };

    let failure = await tryNodes(false);
    if (failure?.status === 401 && this.#credentials && !attempts.success) {
      failure = await tryNodes(true);
    }
    await attempts.cancelRunning();

    const { success, outcomeUnknown } = attempts;
    if (success) {
      if (durable) this.#leader.observe(success.node, success.leads, success.start);
      for (const warning of success.warnings) warn(warning);
      return success.value;
    }
    // Only an abort ends the attempts without any result.
    if (!failure || signal?.aborted) {
      const cause: unknown = signal?.reason;
      if (!outcomeUnknown) throw cause;
      const detail = "the call was aborted after it was sent";
      throw new OutcomeUnknownError({ code: "aborted", detail, cause, idempotencyKey });
    }
    const details = { ...failure, idempotencyKey };
    if (outcomeUnknown) throw new OutcomeUnknownError(details);
    throw failure.next === "fail" ? new RefusedError(details) : new UnavailableError(details);
  }

  /** Runs rounds over the nodes until the call is decided or out of time. */
  async #retry<T>(attempts: Attempts<T>, durable: boolean, leftMs: () => number): Promise<void> {
    let backoffMs = PAUSE_MS_MIN;
    while (!attempts.decided) {
      const round: Failure[] = [];
      const usual = this.#nodes;
      const guess = durable ? this.#leader.node : undefined;
      for (const node of guess ? new Set([guess, ...usual]) : usual) {
        const start = performance.now();
        const failure = await attempts.run(node, leftMs() / ATTEMPT_TIME_DIVISOR);
        if (!failure) return;
        this.#leader.observe(node, "", start);
        // Rate quotas are per node.
        if (failure.status === 429 && node === guess && node !== usual[0]) continue;
        round.push(failure);
        if (failure.next === "pause") break;
        this.#nodes = [...this.#nodes.filter((other) => other !== node), node];
        if (leftMs() <= 0) break;
      }
      const pauseMs = pauseAfter(round, backoffMs);
      if (pauseMs + ROUND_MS_MIN >= leftMs()) return attempts.awaitRunning(leftMs());
      await attempts.pause(pauseMs);
      backoffMs = Math.min(2 * backoffMs, PAUSE_MS_MAX);
    }
  }

  /** Encodes the request once, so that all attempts send the same bytes. */
  #prepare<T>(call: Call<T>): Exchange<T> {
    const body = call.body && JSON.stringify(call.body);
    const common: Record<string, string> = { accept: "application/json", ...call.headers };
    if (body) common["content-type"] = "application/json";
    if (call.idempotencyKey !== undefined) {
      common["idempotency-key"] = checkHeader("idempotencyKey", call.idempotencyKey);
    }
    return async (node, credential, signal) => {
      const start = performance.now();
      const headers = credential ? { ...common, authorization: `Bearer ${credential}` } : common;
      try {
        const request = { method: call.method, headers, body, signal };
        const response = await this.#transport(node + call.path, request);
        if (response.status >= 300) return errorResponse(response);
        const json = parse(response.body);
        const warnings = Array.isArray(json.warnings) ? json.warnings.map(String) : [];
        return { value: call.read(json), warnings, node, leads: response.leads, start };
      } catch (error) {
        return noResponse(node, error, signal.aborted);
      }
    };
  }
}

function pauseAfter(round: Failure[], backoffMs: number): number {
  const requested = round.flatMap((failure) => failure.retryAfterMs ?? []);
  const retryAfterMs = requested.length === 0 ? 0 : Math.min(...requested);
  return Math.max(backoffMs / 2, retryAfterMs) + (Math.random() * backoffMs) / 2;
}

/** Drops the user and password, which are never sent and must not appear in messages. */
function baseUrl(text: string): string {
  const url = URL.parse(text);
  if (!url || !["http:", "https:"].includes(url.protocol) || url.search || url.hash) {
    const shown = text.replace(/^(\w+:\/\/)?.*@/s, "$1");
    throw new TypeError(`"${shown}" is not a node address such as http://10.0.0.1:8080`);
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

export function checkDeadline(deadlineMs: number): number {
  if (deadlineMs > 0 && deadlineMs <= TIMER_MS_MAX) return deadlineMs;
  throw new RangeError(`deadlineMs must be above 0 and at most ${TIMER_MS_MAX}, not ${deadlineMs}`);
}
