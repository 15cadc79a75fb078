import { randomUUID } from "node:crypto";
import {
  type Call,
  type CallOptions,
  type ClientOptions,
  Cluster,
  ROUND_MS_MIN,
} from "./cluster.js";
import { type DocumentFields, Documents, type DocumentState, writeFields } from "./documents.js";
import { hasCode, RefusedError } from "./errors.js";
import { Lease, type LeaseOptions } from "./lease.js";
import { IdSource, type PrefetchOptions } from "./prefetch.js";
import { SeriesCounters } from "./series.js";
import type { Transaction } from "./transaction-snapshot.js";
import {
  runBlock,
  type TransactionBody,
  type TransactionOptions,
  Transactions,
} from "./transactions.js";
import { asArray, asRecord, asString, type JsonObject, segment } from "./wire.js";

export interface RefOptions extends CallOptions, DocumentFields {}

export interface GenerateOptions extends CallOptions, DocumentFields {
  /** The same key gets the same IDs for a day. A gapless sequence gets a random one by default. */
  idempotencyKey?: string | undefined;
}

export interface Generated {
  id: string;
  state: DocumentState;
  /** What the request probably did not intend. */
  warnings: string[];
}

/** A client for one cluster. Share it across your application; it needs no closing. */
export class Client {
  readonly transactions: Transactions;
  readonly #cluster: Cluster;

  /** @param urls the nodes' addresses, as a list or separated by commas */
  constructor(urls: string | readonly string[], options: ClientOptions = {}) {
    this.#cluster = new Cluster(typeof urls === "string" ? urls.split(",") : urls, options);
    this.transactions = new Transactions(this.#cluster);
  }

  /** Generates one ID. */
  async generate(namespace: string, options: GenerateOptions = {}): Promise<string> {
    return (await this.#generate(single({ namespace, ...writeFields(options) }), options)).id;
  }

  /** Generates up to 10,000 IDs. */
  async generateMany(
    namespace: string,
    count: number,
    options: GenerateOptions = {},
  ): Promise<string[]> {
    return this.#generate(batch({ namespace, ...writeFields(options) }, count), options);
  }

  /** Returns the ID of your document `ref`. It is always the same, even if it was cancelled. */
  async generateFor(namespace: string, ref: string, options?: RefOptions): Promise<string> {
    return (await this.generateWithState(namespace, ref, options)).id;
  }

  /** Like {@link generateFor}, and reports whether the document was cancelled. */
  async generateWithState(
    namespace: string,
    ref: string,
    options: RefOptions = {},
  ): Promise<Generated> {
    // JSON omits an undefined ref, and every call would then get a new ID.
    if (!ref) throw new TypeError("ref must be a string that is not empty");
    return this.#cluster.send(single({ namespace, ref, ...writeFields(options) }), options);
  }

  /** Creates a source of prefetched IDs, to keep and share. A gapless sequence refuses it. */
  prefetch(namespace: string, options: PrefetchOptions = {}): IdSource {
    const fetch = (count: number) => this.#generateUpTo(namespace, count);
    return new IdSource(fetch, options, this.#cluster.deadlineMs);
  }

  /**
   * Opens a transaction, runs the body, and returns the committed transaction.
   *
   * - If the body throws, its error is rethrown, and the transaction is voided for good.
   * - It stays open instead after an abort or a `TidemarkError`, even as the `cause` of another
   *   error, and if it was opened more than once. Run the block again, or let it expire.
   * - If it was committed earlier, it is returned, and the body doesn't run.
   * - If it was voided or cancelled, the body doesn't run, and the error is `transaction_ended`.
   * - If it is still open or has expired, the body runs again, so make its steps idempotent.
   * - A failed commit never voids. Repeat it with `transactions.commit(error.transaction)`.
   *
   * The deadline applies to each request, and not to the body.
   */
  transaction(options: TransactionOptions, body: TransactionBody): Promise<Transaction> {
    return runBlock(this.#cluster, this.transactions, options, body);
  }

  /** Returns the counters of a namespace with unprinted series. */
  series(namespace: string): SeriesCounters {
    return new SeriesCounters(this.#cluster, namespace);
  }

  /**
   * Reads the number that a counter would issue next, without taking it. It is refused with
   * `wrong_kind` unless the namespace is a `monotonic` sequence without a template, a step or
   * series, or has the kind `timestamp`.
   */
  async peek(namespace: string, options?: CallOptions): Promise<string> {
    const path = `/v1/namespaces/${segment(namespace)}/counter`;
    const read = (json: JsonObject) => asRecord<{ name: string; next?: string }>(json, "name");
    const { next } = await this.#cluster.send({ method: "GET", path, read }, options);
    if (next) return next;
    const detail = `${namespace} is not a monotonic sequence without a template, a step or series`;
    throw new RefusedError({ code: "wrong_kind", detail });
  }

  /** Returns the register of a namespace's documents. */
  documents(namespace: string): Documents {
    return new Documents(this.#cluster, namespace);
  }

  /** Acquires a lease and keeps renewing it. Fails with `lease_held` if it has another holder. */
  acquireLease(name: string, options: LeaseOptions = {}): Promise<Lease> {
    return Lease.acquire(this.#cluster, name, options);
  }

  /** Halves a batch that exceeds what a sequence or quota has left, all within one deadline. */
  async #generateUpTo(namespace: string, countMax: number): Promise<string[]> {
    let { deadlineMs } = this.#cluster;
    const end = performance.now() + deadlineMs;
    for (let count = countMax; ; count = Math.floor(count / 2)) {
      try {
        return await this.#cluster.send(batch({ namespace }, count), { deadlineMs });
      } catch (error) {
        deadlineMs = end - performance.now();
        const tooMany = count > 1 && hasCode(error, "sequence_exhausted", "limit_reached");
        if (!tooMany || deadlineMs < ROUND_MS_MIN) throw error;
      }
    }
  }

  /** An idempotency key costs a disk write, so one is added only if the namespace demands it. */
  async #generate<T>(call: Call<T>, options: GenerateOptions): Promise<T> {
    const { idempotencyKey, signal, deadlineMs = this.#cluster.deadlineMs } = options;
    const end = performance.now() + deadlineMs;
    try {
      return await this.#cluster.send({ ...call, idempotencyKey }, options);
    } catch (error) {
      if (idempotencyKey || !hasCode(error, "idempotency_key_required")) throw error;
      const remaining = { signal, deadlineMs: Math.max(1, end - performance.now()) };
      return this.#cluster.send({ ...call, idempotencyKey: randomUUID() }, remaining);
    }
  }
}

type GenerateBody = JsonObject & { namespace: string };

function generateRequest(body: GenerateBody): Omit<Call<unknown>, "read"> {
  // The server accepts a request without a namespace, and would return another kind of ID.
  if (!body.namespace) throw new TypeError("namespace must be a string that is not empty");
  return { method: "POST", path: "/v1/generate", body, plain: body.ref === undefined };
}

function single(body: GenerateBody): Call<Generated> {
  return {
    ...generateRequest(body),
    read: (response) => asRecord<Generated>({ state: "issued", warnings: [], ...response }, "id"),
  };
}

function batch(body: GenerateBody, count: number): Call<string[]> {
  // JSON turns NaN into null, which the server would read as a request for one ID.
  if (!Number.isInteger(count)) throw new RangeError(`count must be an integer, not ${count}`);
  return {
    ...generateRequest({ ...body, count }),
    read: (response) => {
      const ids = asArray(response.ids).map(asString);
      if (ids.length !== count) throw new TypeError(`got ${ids.length} IDs instead of ${count}`);
      return ids;
    },
  };
}
