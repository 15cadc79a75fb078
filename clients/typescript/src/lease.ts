import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Call, type CallOptions, checkDeadline, type Cluster } from "./cluster.js";
import { hasCode, Interruption, RefusedError } from "./errors.js";
import { Stopwatch } from "./stopwatch.js";
import { asString, type JsonObject, query, segment } from "./wire.js";

/** `signal` and `deadlineMs` apply only to acquiring the lease. */
export interface LeaseOptions extends CallOptions {
  /** In whole seconds; 30 by default. The lease is renewed after a third of this. */
  ttlSeconds?: number;
  /** Random by default. Don't reuse one: leases with the same holder release each other. */
  holder?: string;
}

/** Timers stop while the machine sleeps, so one long timer would miss the expiry. */
const EXPIRY_CHECK_MS = 1_000;

interface Grant {
  token: string;
  ttlMs: number;
  /** Started before the request, so that the client never overestimates its time. */
  age: Stopwatch;
}

/**
 * A lease that is renewed until it is released or lost. Its timers don't keep the process alive.
 * It is a safe lock only if the protected resource checks the token.
 */
export class Lease {
  /** The fencing token. Compare tokens as integers, with `BigInt`. */
  readonly token: string;
  readonly #cluster: Cluster;
  readonly #call: Call<Omit<Grant, "age">>;
  readonly #ended = new AbortController();
  readonly #abandoned = new AbortController();
  readonly #renewals: Promise<void>;
  #grant: Grant;

  static async acquire(cluster: Cluster, name: string, options: LeaseOptions): Promise<Lease> {
    const { holder = randomUUID(), ttlSeconds = 30 } = options;
    const body = { holder, ttl: `${ttlSeconds}s` };
    const call = { method: "PUT", path: `/v1/leases/${segment(name)}`, body, read } as const;
    const age = new Stopwatch();
    return new Lease(cluster, call, { ...(await cluster.send(call, options)), age });
  }

  private constructor(cluster: Cluster, call: Call<Omit<Grant, "age">>, grant: Grant) {
    this.token = grant.token;
    this.#cluster = cluster;
    this.#call = call;
    this.#grant = grant;
    this.#watchExpiry();
    this.#renewals = this.#keepRenewing();
  }

  /** Is aborted when the lease is lost or released. Pass it to the work that the lease protects. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Reads the clock, so it is right even after a blocked event loop. Once false, it stays so. */
  get held(): boolean {
    if (this.#leftMs() <= 0) this.#end("the lease was not renewed in time");
    return !this.signal.aborted;
  }

  /** Stops renewing and frees the lease. This is safe to repeat, and after the lease was lost. */
  async release(options: CallOptions = {}): Promise<void> {
    const { signal, deadlineMs = this.#cluster.deadlineMs } = options;
    const end = performance.now() + checkDeadline(deadlineMs);
    this.#end("the lease was released");
    await this.#finishRenewal(deadlineMs / 3, signal);
    const path = this.#call.path + query({ token: this.token });
    const remaining = { signal, deadlineMs: Math.max(1, end - performance.now()) };
    await this.#cluster.send({ method: "DELETE", path, read: () => undefined }, remaining);
  }

  /** A renewal that arrived after the release would block the lease for another ttl. */
  async #finishRenewal(waitMs: number, signal: AbortSignal | undefined): Promise<void> {
    const abandon = () => this.#abandoned.abort();
    const timer = setTimeout(abandon, signal?.aborted ? 0 : waitMs);
    signal?.addEventListener("abort", abandon);
    await this.#renewals;
    clearTimeout(timer);
    signal?.removeEventListener("abort", abandon);
  }

  #end(reason: string): void {
    this.#ended.abort(new Interruption(reason));
  }

  #leftMs(): number {
    return this.#grant.ttlMs - this.#grant.age.elapsedMs;
  }

  #watchExpiry(): void {
    if (!this.held) return;
    void this.#pause(Math.min(this.#leftMs(), EXPIRY_CHECK_MS)).then(() => this.#watchExpiry());
  }

  async #keepRenewing(): Promise<void> {
    for (;;) {
      const { ttlMs, age } = this.#grant;
      const retryMs = Math.min(ttlMs / 10, 1_000);
      await this.#pause(Math.max(ttlMs / 3 - age.elapsedMs, retryMs));
      if (!this.held) return;
      await this.#renew();
    }
  }

  async #renew(): Promise<void> {
    const age = new Stopwatch();
    const deadlineMs = Math.max(1, Math.min(this.#leftMs(), this.#cluster.deadlineMs));
    try {
      const grant = await this.#cluster.send(this.#call, {
        deadlineMs,
        signal: this.#abandoned.signal,
      });
      if (grant.token !== this.token) this.#end("the lease has a new token");
      if (this.held) this.#grant = { ...grant, age };
    } catch (error) {
      // After any other error, the lease is still held until its time runs out.
      if (error instanceof RefusedError || hasCode(error, "lease_held")) this.#ended.abort(error);
    }
  }

  /** Returns early when the lease ends. */
  async #pause(ms: number): Promise<void> {
    const options = { signal: this.signal, ref: false };
    await sleep(Math.max(1, ms), undefined, options).catch(() => undefined);
  }
}

function read({ token, ttlRemainingMillis }: JsonObject): Omit<Grant, "age"> {
  if (typeof ttlRemainingMillis !== "number") throw new TypeError("the response lacks a ttl");
  return { token: asString(token), ttlMs: ttlRemainingMillis };
}
