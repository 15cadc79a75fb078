import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { OutcomeUnknownError, RefusedError, UnavailableError } from "./errors.js";
import { errorResponse, type Failure, moreInformative, noResponse } from "./failure.js";
import { LeaderGuess } from "./leader.js";
import { fetchTransport, privateCaTransport, type Transport } from "./transport.js";
import { type JsonObject, parse } from "./wire.js";

export interface ClientOptions {
  /** An API key or a token. */
  apiKey?: string | undefined;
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
  idempotencyKey?: string;
  /** Whether it is a request for IDs without a ref, which only a key makes durable. */
  plain?: boolean;
  /** Throws if a successful response is malformed. */
  read: (response: JsonObject) => T;
}

type Attempt<T> = (
  node: string,
  timeoutMs: number,
) => Promise<{ value: T; leads: string } | Failure>;

const PAUSE_MS_MIN = 50;
const PAUSE_MS_MAX = 1_000;
const TIMER_MS_MAX = 2 ** 31 - 1;

/** One attempt may use the remaining time divided by this number. */
const ATTEMPT_TIME_DIVISOR = 3;

/** A round with less time could time out needlessly, and turn "unavailable" into "unknown". */
export const ROUND_MS_MIN = 200;

/** Retries calls across the nodes until they succeed, are refused, or reach their deadline. */
export class Cluster {
  readonly deadlineMs: number;
  readonly #transport: Transport;
  readonly #leader: LeaderGuess;
  readonly #headers: Record<string, string> = { accept: "application/json" };

  /** In order of preference: shuffled to spread the load, with failed nodes moved to the end. */
  #nodes: string[] = [];

  constructor(urls: readonly string[], { apiKey, deadlineMs = 10_000, ca, fetch }: ClientOptions) {
    if (urls.length === 0) throw new TypeError("the client needs at least one URL");
    if (ca !== undefined && fetch) throw new TypeError("ca can't be combined with fetch");
    for (const node of new Set(urls.map(baseUrl))) {
      this.#nodes.splice(randomInt(this.#nodes.length + 1), 0, node);
    }
    this.#leader = new LeaderGuess(this.#nodes);
    if (apiKey) this.#headers.authorization = `Bearer ${checkHeader("apiKey", apiKey.trim())}`;
    this.deadlineMs = checkDeadline(deadlineMs);
    this.#transport = ca === undefined ? fetchTransport(fetch) : privateCaTransport(ca);
  }

  async send<T>(call: Call<T>, options: CallOptions = {}): Promise<T> {
    const { signal, deadlineMs = this.deadlineMs } = options;
    const { idempotencyKey } = call;
    const durable = call.plain ? idempotencyKey !== undefined : call.method !== "GET";
    const end = performance.now() + checkDeadline(deadlineMs);
    const leftMs = () => end - performance.now();
    const attempt = this.#prepare(call, signal);
    let reported: Failure | undefined;
    let outcomeUnknown = false;

    const checkSignal = () => {
      if (signal?.aborted && outcomeUnknown) {
        const detail = "the call was aborted after it was sent";
        const cause: unknown = signal.reason;
        throw new OutcomeUnknownError({ code: "aborted", detail, cause, idempotencyKey });
      }
      signal?.throwIfAborted();
    };
    const toError = (failure: Failure) => {
      const details = { ...failure, idempotencyKey };
      if (outcomeUnknown) return new OutcomeUnknownError(details);
      return failure.next === "fail" ? new RefusedError(details) : new UnavailableError(details);
    };

    for (let backoffMs = PAUSE_MS_MIN; ; backoffMs = Math.min(2 * backoffMs, PAUSE_MS_MAX)) {
      checkSignal();
      const round: Failure[] = [];
      const usual = this.#nodes;
      const guess = durable ? this.#leader.node : undefined;
      for (const node of guess ? new Set([guess, ...usual]) : usual) {
        const start = performance.now();
        const result = await attempt(node, Math.max(1, leftMs() / ATTEMPT_TIME_DIVISOR));
        if ("value" in result) {
          if (durable) this.#leader.observe(node, result.leads, start);
          return result.value;
        }
        outcomeUnknown ||= result.outcomeUnknown;
        if (result.next === "fail") throw toError(result);
        checkSignal();
        reported = moreInformative(reported, result);
        this.#leader.observe(node, "", start);
        // Rate quotas are per node.
        if (result.status === 429 && node === guess && node !== usual[0]) continue;
        round.push(result);
        if (result.next === "pause") break;
        this.#nodes = [...this.#nodes.filter((other) => other !== node), node];
        if (leftMs() <= 0) break;
      }
      const pauseMs = pauseAfter(round, backoffMs);
      if (reported && pauseMs + ROUND_MS_MIN >= leftMs()) throw toError(reported);
      await sleep(pauseMs, undefined, { signal }).catch(checkSignal);
    }
  }

  /** Encodes the request once, so that all attempts send the same bytes. */
  #prepare<T>(call: Call<T>, signal: AbortSignal | undefined): Attempt<T> {
    const body = call.body && JSON.stringify(call.body);
    const headers = { ...this.#headers };
    if (body) headers["content-type"] = "application/json";
    if (call.idempotencyKey !== undefined) {
      headers["idempotency-key"] = checkHeader("idempotencyKey", call.idempotencyKey);
    }
    return async (node, timeoutMs) => {
      const controller = new AbortController();
      const abort = () => controller.abort();
      const timer = setTimeout(abort, timeoutMs);
      signal?.addEventListener("abort", abort);
      try {
        const request = { method: call.method, headers, body, signal: controller.signal };
        const response = await this.#transport(node + call.path, request);
        if (response.status >= 300) return errorResponse(response);
        return { value: call.read(parse(response.body)), leads: response.leads };
      } catch (error) {
        return noResponse(node, error, controller.signal.aborted);
      } finally {
        clearTimeout(timer);
        signal?.removeEventListener("abort", abort);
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
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !["http:", "https:"].includes(url.protocol) || url.search || url.hash) {
    const shown = text.replace(/^(\w+:\/\/)?.*@/s, "$1");
    throw new TypeError(`"${shown}" is not a node address such as http://10.0.0.1:8080`);
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

/** The error of `fetch` for an invalid header would quote the secret. */
function checkHeader(name: string, value: string): string {
  if (/^[!-~]+$/.test(value)) return value;
  throw new TypeError(`${name} must consist of visible ASCII characters`);
}

export function checkDeadline(deadlineMs: number): number {
  if (deadlineMs > 0 && deadlineMs <= TIMER_MS_MAX) return deadlineMs;
  throw new RangeError(`deadlineMs must be above 0 and at most ${TIMER_MS_MAX}, not ${deadlineMs}`);
}
