// Implements the protocol of clients/conformance/README.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import {
  Client,
  type Compensation,
  type Document,
  type DocumentState,
  type IdSource,
  type Lease,
  type Reservation,
  TidemarkError,
  timeOf,
  type Transaction,
  verifyWebhook,
  WebhookVerificationError,
} from "tidemark-client";
import { FakeClient } from "tidemark-client/testing";

/** The fields of all operations. */
interface Command {
  op: string;
  urls: string[];
  deadline_ms: number;
  api_key?: string;
  ca_file?: string;
  fake?: boolean;
  unprinted_series?: string[];
  timestamps?: string[];
  tokens?: string[];
  namespace: string;
  count?: number;
  idempotency_key?: string;
  ref: string;
  series?: string;
  date?: string;
  corrects?: string;
  corrects_namespace?: string;
  workers: number;
  max_age_ms?: number;
  batch_size?: number;
  id?: string;
  reserve?: Record<string, number>;
  items?: (Reservation & { number_at?: Reservation["numberAt"] })[];
  ttl_s?: number;
  compensations?: (Compensation & { raw_body?: string })[];
  reason: string;
  page_size: number;
  period?: string;
  from?: string;
  to?: string;
  state?: DocumentState;
  name: string;
  names: string[];
  secret: string;
  headers: Record<string, string>;
  body: string;
}

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const bodyError = new Error("the scenario fails the body");
const interruption = new Error("the scenario interrupts the block");
const leases = new Map<string, Lease>();
const sources = new Map<string, IdSource>();
let client: Client;

const operations: Record<string, (command: Command) => unknown> = {
  connect({
    urls,
    deadline_ms: deadlineMs,
    api_key: apiKey,
    ca_file: caFile,
    fake,
    tokens,
    ...kinds
  }) {
    sources.clear();
    const ca = caFile ? readFileSync(caFile) : undefined;
    const access = tokens ? { credentials: inTurn(tokens) } : { apiKey };
    const declared = { unprintedSeries: kinds.unprinted_series, timestamps: kinds.timestamps };
    client = fake ? new FakeClient(declared) : new Client(urls, { deadlineMs, ca, ...access });
  },
  async generate({ namespace, count, series, corrects, ...rest }) {
    const { idempotency_key: idempotencyKey, corrects_namespace: correctsNamespace } = rest;
    const options = { series, corrects, correctsNamespace, idempotencyKey };
    if (count === undefined) return [await client.generate(namespace, options)];
    return client.generateMany(namespace, count, options);
  },
  async generate_for({ namespace, ref, series, date, corrects, corrects_namespace }) {
    const fields = { series, date, corrects, correctsNamespace: corrects_namespace };
    const { id, state } = await client.generateWithState(namespace, ref, fields);
    return { id, cancelled: state === "cancelled" };
  },
  next_in_series: ({ namespace, name, idempotency_key: idempotencyKey }) =>
    client.series(namespace).next(name, { idempotencyKey }),
  next_in_each_series: ({ namespace, names, idempotency_key: idempotencyKey }) =>
    client.series(namespace).nextInEach(names, { idempotencyKey }),
  async last_in_series({ namespace, names }) {
    const last = await client.series(namespace).last(names);
    return names.map((name) => last.get(name) ?? null);
  },
  delete_series: ({ namespace, name }) => client.series(namespace).delete(name),
  peek: ({ namespace }) => client.peek(namespace),
  time_of: ({ id = "" }) => timeOf(id).getTime(),
  async prefetch({ namespace, workers, count = 1, max_age_ms: maxAgeMs, batch_size: batchSize }) {
    const source = sources.get(namespace) ?? client.prefetch(namespace, { maxAgeMs, batchSize });
    sources.set(namespace, source);
    const ids: string[] = [];
    const work = async () => {
      for (let taken = 0; taken < count; taken++) ids.push(await source.next());
    };
    await Promise.all(Array.from({ length: workers }, work));
    return ids;
  },
  async transaction({ id, ref, reserve: counts, items, date, compensations = [], ...rest }) {
    const reserve = date
      ? Object.entries(counts ?? {}).map(([namespace, count]) => ({ namespace, count, date }))
      : (items?.map((item) => ({ ...item, numberAt: item.number_at })) ?? counts);
    const caller = new AbortController();
    const options = {
      ...(id !== undefined && { id }),
      ref,
      reserve,
      ttlSeconds: rest.ttl_s,
      idempotencyKey: rest.idempotency_key,
      signal: caller.signal,
    };
    const committed = await client.transaction(options, async (tx) => {
      for (const { url, body, raw_body: raw } of compensations) {
        await tx.compensate({ url, body: raw === undefined ? body : Buffer.from(raw) });
      }
      write({ body: tx.id });
      const op = (await read())?.op;
      if (op === "interrupt") caller.abort(interruption);
      caller.signal.throwIfAborted();
      if (op !== "return") throw bodyError;
    });
    return summarize(committed);
  },
  async get_transaction({ id = "" }) {
    const found = await client.transactions.find(id);
    return found && summarize(found);
  },
  commit_transaction: ({ id = "" }) =>
    client.transactions.commit({ id, attempt: null }).then(summarize),
  void_transaction: ({ id = "", reason }) =>
    client.transactions.void({ id, attempt: null }, { reason }).then(summarize),
  cancel_transaction: ({ id = "", reason }) =>
    client.transactions.cancel(id, { reason }).then(summarize),
  async find_document({ namespace, ref }) {
    const found = await client.documents(namespace).find(ref);
    return found && describe(found);
  },
  async cancel_document({ namespace, ref, id, reason }) {
    const documents = client.documents(namespace);
    return describe(
      await (id ? documents.cancelById(id, { reason }) : documents.cancel(ref, { reason })),
    );
  },
  list_documents: ({ namespace, page_size: pageSize, state, series, period, from, to }) =>
    Array.fromAsync(
      client.documents(namespace).list({ pageSize, state, series, period, from, to }),
      describe,
    ),
  async acquire_lease({ name, ttl_s: ttlSeconds }) {
    const lease = await client.acquireLease(name, { ttlSeconds });
    leases.set(name, lease);
    return { token: lease.token };
  },
  lease_held: ({ name }) => leases.get(name)?.held ?? false,
  release_lease: ({ name }) => leases.get(name)?.release(),
  verify_webhook({ secret, headers, body }) {
    try {
      verifyWebhook(secret, headers, body);
      return true;
    } catch (error) {
      if (error instanceof WebhookVerificationError) return false;
      throw error;
    }
  },
};

function inTurn(tokens: string[]): () => string {
  let last = "";
  return () => (last = tokens.shift() ?? last);
}

function summarize({ id, state, reserved, reason, expiresAt }: Transaction): object {
  const ids = reserved.flatMap((item) => item.ids ?? []);
  return { id, state, ids, reason: reason ?? "", expires: expiresAt !== null };
}

function describe(document: Document): object {
  return {
    id: document.id,
    state: document.state,
    ref: document.ref ?? "",
    reason: document.reason ?? "",
    corrects: document.corrects ?? "",
    corrects_namespace: document.correctsNamespace ?? "",
    corrected_by: document.corrections.map(({ id }) => id),
  };
}

async function read(): Promise<Command | undefined> {
  const line = await lines.next();
  return line.done ? undefined : (JSON.parse(line.value) as Command);
}

function write(message: object): void {
  console.log(JSON.stringify(message));
}

async function execute(command: Command): Promise<object> {
  const operation = operations[command.op];
  assert.ok(operation, `unknown operation ${command.op}`);
  try {
    return { ok: (await operation(command)) ?? null };
  } catch (error) {
    if (error === bodyError) return { error: { kind: "body" } };
    if (error === interruption) return { error: { kind: "interrupted" } };
    if (error instanceof TypeError || error instanceof RangeError) {
      return { error: { kind: "invalid", message: error.message } };
    }
    if (!(error instanceof TidemarkError)) throw error;
    return { error: { kind: error.kind, code: error.code, message: error.message } };
  }
}

for (let command = await read(); command; command = await read()) write(await execute(command));
