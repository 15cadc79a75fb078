import type { CallOptions, Cluster } from "./cluster.js";
import { unlessMissing } from "./errors.js";
import { asArray, asObject, asRecord, type JsonObject, query, segment } from "./wire.js";

/** A newer server can send other states. */
export type DocumentState = "issued" | "cancelled";

/** What a request for an ID can say about its document. */
export interface DocumentFields {
  /** The document date, such as `2026-11-30`, which selects the period. */
  date?: string;
  /** The customer or branch that the template prints as `{series}`. */
  series?: string;
  /** The ID of the document that this one corrects, as a credit note corrects an invoice. */
  corrects?: string;
  /** The namespace of that document, if it is another one. */
  correctsNamespace?: string;
}

/** An entry in the register. Times are RFC 3339 in UTC. */
export interface Document {
  id: string;
  ref: string | null;
  state: DocumentState;
  series: string | null;
  period: string | null;
  date: string | null;
  issuedAt: string;
  /** The transaction that numbered it; absent in a lookup by ref. */
  transaction?: string | null;
  /** The principal that requested it; absent in a lookup by ref. */
  by?: string | null;
  /** Why it was cancelled. */
  reason: string | null;
  cancelledAt: string | null;
  cancelledBy: string | null;
  corrects: string | null;
  correctsNamespace: string | null;
  /** The documents that correct this one, even cancelled ones. */
  corrections: { id: string; namespace: string; state?: DocumentState }[];
}

export interface ListOptions extends CallOptions {
  period?: string;
  series?: string;
  state?: DocumentState;
  /** The first document date, such as `2026-12-01`. */
  from?: string;
  /** The last document date, inclusive. */
  to?: string;
  order?: "oldest" | "newest";
  pageSize?: number;
}

export interface ReasonOptions extends CallOptions {
  reason?: string;
}

/** The register of one namespace. To correct a document, issue another with `corrects`. */
export class Documents {
  readonly #cluster: Cluster;
  readonly #path: string;

  constructor(cluster: Cluster, namespace: string) {
    this.#cluster = cluster;
    this.#path = `/v1/namespaces/${segment(namespace)}`;
  }

  /** Looks up the document of a ref, without issuing an ID. */
  async find(ref: string, options?: CallOptions): Promise<Document | undefined> {
    const path = `${this.#path}/refs/${segment(ref)}`;
    const found = this.#cluster.send({ method: "GET", path, read }, options);
    return unlessMissing("ref_not_found", found);
  }

  /** Cancels the document of a ref. This is safe to repeat, and can't be undone. */
  async cancel(ref: string, options: ReasonOptions = {}): Promise<Document> {
    const path = `${this.#path}/refs/${segment(ref)}/cancel`;
    const body = { reason: options.reason };
    return this.#cluster.send({ method: "POST", path, body, read }, options);
  }

  /** Cancels the document that has this printed ID. */
  async cancelById(id: string, options: ReasonOptions = {}): Promise<Document> {
    const path = `${this.#path}/documents/cancel`;
    const body = { id, reason: options.reason };
    return this.#cluster.send({ method: "POST", path, body, read }, options);
  }

  /** Iterates over all matching documents. Each page has its own deadline. */
  async *list(options: ListOptions = {}): AsyncGenerator<Document, void> {
    const { period, series, state, from, to, order, pageSize } = options;
    const filter = { period, series, state, from, to, order, limit: pageSize };
    let token: string | undefined;
    do {
      const path = `${this.#path}/documents${query({ ...filter, page_token: token })}`;
      const page: Page = await this.#cluster.send({ method: "GET", path, read: readPage }, options);
      yield* page.documents;
      token = page.next;
    } while (token);
  }
}

interface Page {
  documents: Document[];
  next: string | undefined;
}

function readPage({ documents, nextPageToken }: JsonObject): Page {
  const next = typeof nextPageToken === "string" ? nextPageToken : undefined;
  return { documents: asArray(documents).map(read), next };
}

function read(json: unknown): Document {
  const { boundAt, ...fields } = asObject(json);
  return asRecord<Document>({ issuedAt: boundAt, corrections: [], ...fields }, "id", "state");
}

export function writeFields({ date, series, corrects, correctsNamespace }: DocumentFields): object {
  return { date, series, corrects, corrects_namespace: correctsNamespace };
}
