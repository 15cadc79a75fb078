import { randomUUID } from "node:crypto";
import { isAnyArrayBuffer } from "node:util/types";
import type { Call, CallOptions, Cluster } from "./cluster.js";
import { type DocumentFields, type ReasonOptions, writeFields } from "./documents.js";
import { isAbortOrClientError, RefusedError, TidemarkError, unlessMissing } from "./errors.js";
import type {
  ReservedIds,
  Transaction,
  TransactionAttempt,
  TransactionData,
} from "./transaction-snapshot.js";
import { warn, warnOnce } from "./warnings.js";
import { asArray, asRecord, asString, type JsonObject, segment } from "./wire.js";

export interface Reservation extends DocumentFields {
  namespace: string;
  count?: number;
  /** When the IDs are assigned. With `reserve`, a voided transaction leaves a gap. */
  numberAt?: "commit" | "reserve";
}

export interface TransactionOptions extends CallOptions {
  /** Your name for it, such as the order's ID. By default, the cluster generates one. */
  id?: string;
  /** Counts by namespace, such as `{ invoices: 1 }`, or a list of reservations. */
  reserve?: Record<string, number> | Reservation[];
  /** How long it may stay open, in whole seconds; 15 minutes by default. */
  ttlSeconds?: number;
  /** A free-form note. */
  ref?: string;
  /** Finds the same transaction again if it has no `id`; random by default. */
  idempotencyKey?: string;
}

/** A webhook that undoes a step if the transaction is voided or expires. */
export interface Compensation {
  url: string;
  /** Any JSON value. A string, or bytes in UTF-8, are sent verbatim. */
  body?: unknown;
}

export interface OpenTransaction extends Transaction {
  /** Registers a compensation, and returns its webhook's ID. Await it before you take the step. */
  compensate(compensation: Compensation): Promise<string>;
}

export type TransactionBody = (transaction: OpenTransaction) => unknown;

const PATH = "/v1/transactions";

/** The single steps of a transaction, for when `Client.transaction` doesn't fit. */
export class Transactions {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Opens a transaction or returns the existing one. Check its `state`: it may have ended. */
  async open(options: TransactionOptions = {}): Promise<Transaction> {
    // A bare ID would open a new transaction on every call, and charge an order twice.
    if (typeof options !== "object") throw new TypeError("pass the transaction's ID as { id }");
    const { id, reserve, ttlSeconds, ref, idempotencyKey = randomUUID() } = options;
    if ("id" in options && id === undefined && options.idempotencyKey === undefined) {
      warnOnce(
        "the transaction's id is undefined, so every run opens a new transaction and takes new " +
          "numbers; omit the property if you intend that",
      );
    }
    const ttl = ttlSeconds === undefined ? undefined : `${ttlSeconds}s`;
    const body = { reserve: reserve && writeReservations(reserve), ttl, ref };
    const call: Call<Transaction> =
      id === undefined
        ? { method: "POST", path: PATH, body, idempotencyKey, read }
        : { method: "PUT", path: pathOf(id), body, read };
    return this.#cluster.send(call, options);
  }

  async find(id: string, options?: CallOptions): Promise<Transaction | undefined> {
    const found = this.#cluster.send({ method: "GET", path: pathOf(id), read }, options);
    return unlessMissing("transaction_not_found", found);
  }

  /** Registers a compensation, and returns its webhook's ID. */
  async compensate(
    { id, attempt }: TransactionAttempt,
    { url, body }: Compensation,
    options?: CallOptions,
  ): Promise<string> {
    const call: Call<string> = {
      method: "POST",
      path: `${pathOf(id)}/compensations`,
      body: { attempt, url, body: writeWebhookBody(body) },
      read: (response) => asString(response.id),
    };
    return this.#cluster.send(call, options);
  }

  /** Commits and assigns the IDs. Repeat this to resolve an unknown outcome. */
  commit({ id, attempt }: TransactionAttempt, options?: CallOptions): Promise<Transaction> {
    return this.#end(id, "commit", { attempt }, options);
  }

  /** Rolls back for good, even under another worker, and starts the compensations. */
  void({ id, attempt }: TransactionAttempt, options?: ReasonOptions): Promise<Transaction> {
    return this.#end(id, "void", { attempt, reason: options?.reason }, options);
  }

  /** Records that a committed transaction was reversed. This calls no compensation. */
  cancel(id: string, options?: ReasonOptions): Promise<Transaction> {
    return this.#end(id, "cancel", { reason: options?.reason }, options);
  }

  async #end(id: string, verb: string, body: object, options?: CallOptions): Promise<Transaction> {
    const path = `${pathOf(id)}/${verb}`;
    return this.#cluster.send({ method: "POST", path, body, read }, options);
  }
}

export async function runBlock(
  cluster: Cluster,
  transactions: Transactions,
  options: TransactionOptions,
  body: TransactionBody,
): Promise<Transaction> {
  // Calling it would throw, and void the order for good.
  if (typeof body !== "function") throw new TypeError("the transaction's body must be a function");
  const transaction = await transactions.open(options);
  if (transaction.state === "committed") return transaction;
  if (transaction.state !== "open") {
    const detail = `transaction ${transaction.id} is ${transaction.state}`;
    throw new RefusedError({ code: "transaction_ended", detail, transaction });
  }
  options.signal?.throwIfAborted();
  try {
    await body({
      ...transaction,
      compensate: (compensation) => transactions.compensate(transaction, compensation, options),
    });
  } catch (error) {
    if (!options.signal?.aborted && !isAbortOrClientError(error)) {
      await voidUnlessShared(cluster, transaction, options.deadlineMs);
    }
    throw error;
  }
  try {
    return await transactions.commit(transaction, options);
  } catch (error) {
    if (error instanceof TidemarkError) error.transaction = transaction;
    throw error;
  }
}

/** Never throws, so that the body's error reaches the caller. */
async function voidUnlessShared(
  cluster: Cluster,
  { id, attempt }: TransactionAttempt,
  deadlineMs: number | undefined,
): Promise<void> {
  const call: Call<Transaction> = {
    method: "POST",
    path: `${pathOf(id)}/void`,
    headers: { "tidemark-void": "unless-shared" },
    // The error's message may hold personal data.
    body: { attempt, reason: "the application failed" },
    read,
  };
  try {
    const { state } = await cluster.send(call, { deadlineMs });
    if (state === "open") warn(`transaction ${id} stays open, as another worker may be running it`);
  } catch (error) {
    if (error instanceof RefusedError && error.code === "transaction_ended") return;
    warn(`transaction ${id} may stay open until it expires: ${String(error)}`);
  }
}

/** JSON would turn bytes into `{}` or an object of indexes, unnoticed until a refund is due. */
function writeWebhookBody(body: unknown): unknown {
  if (isBytes(body)) return new TextDecoder("utf-8", { fatal: true }).decode(body);
  JSON.stringify(body, (_name, value: unknown) => {
    if (!isBytes(value) && !(value instanceof Blob)) return value;
    throw new TypeError("a compensation's body can't hold a Blob or nested bytes; pass a string");
  });
  return body;
}

function isBytes(value: unknown): value is NodeJS.ArrayBufferView | ArrayBuffer {
  return ArrayBuffer.isView(value) || isAnyArrayBuffer(value);
}

function pathOf(id: string): string {
  return `${PATH}/${segment(id)}`;
}

function writeReservations(reserve: Record<string, number> | Reservation[]): object[] {
  return Array.isArray(reserve)
    ? reserve.map(({ namespace, count, numberAt, ...fields }) => ({
        namespace,
        count,
        number_at: numberAt,
        ...writeFields(fields),
      }))
    : Object.entries(reserve).map(([namespace, count]) => ({ namespace, count }));
}

function read(json: JsonObject): Transaction {
  const reserved = asArray(json.reserved).map((item) => asRecord<ReservedIds>(item, "namespace"));
  return {
    ...asRecord<TransactionData>(json, "id", "state"),
    ids: (namespace) => {
      const items = reserved.filter((item) => item.namespace === namespace);
      if (items.length === 0) {
        warnOnce("ids() is empty for a namespace that the transaction didn't reserve");
      } else if (json.state === "open" && items.some((item) => !item.ids)) {
        warnOnce(
          "ids() was called before the commit, which assigns the IDs; call it on the committed " +
            'transaction, or reserve with numberAt: "reserve"',
        );
      }
      return items.flatMap((item) => item.ids ?? []);
    },
  };
}
