import { randomUUID } from "node:crypto";
import type { Document } from "../documents.js";
import { type Body, checkRange, type Item, Refusal, timestamp, unsupported } from "./protocol.js";

/** The counters and documents of all namespaces. */
export class FakeRegister {
  readonly #namespaces = new Map<string, { last: number; documents: Document[] }>();

  /** As in a gapless sequence, IDs for an idempotency key are documents. */
  generate(body: Body, keyed: boolean): object {
    const { namespace, ref, count } = body;
    const known = ref === undefined ? undefined : this.#withRef(namespace, ref);
    if (known) {
      const corrects = body.corrects ?? known.corrects;
      if (known.series !== (body.series ?? null) || known.corrects !== corrects) {
        throw new Refusal(409, "ref_conflict", `${ref} has another series or corrects another ID`);
      }
      return { id: known.id, state: known.state };
    }
    this.check(body, 10_000);
    const ids = this.take(body);
    if (ref !== undefined || keyed) this.record(body, ids, ref ?? null, null);
    return count === undefined ? { id: ids[0] } : { ids };
  }

  check(item: Item, countMax: number): void {
    checkRange("count", item.count ?? 1, countMax);
    this.#corrected(item);
  }

  take({ namespace, count = 1 }: Item): string[] {
    const counter = this.#namespace(namespace);
    const next = () => (namespace === "default" ? randomUUID() : String(++counter.last));
    return Array.from({ length: count }, next);
  }

  record(item: Item, ids: string[], ref: string | null, transaction: string | null): Document[] {
    const { namespace, series = null, corrects = null, date = timestamp().slice(0, 10) } = item;
    const documents = ids.map((id): Document => ({
      id,
      ref,
      transaction,
      series,
      date,
      corrects,
      correctsNamespace: corrects && (item.corrects_namespace ?? namespace),
      state: "issued",
      period: null,
      issuedAt: timestamp(),
      by: null,
      reason: null,
      cancelledAt: null,
      cancelledBy: null,
      corrections: [],
    }));
    const corrections = documents.map(({ id, state }) => ({ id, namespace, state }));
    this.#corrected(item)?.corrections.push(...corrections);
    this.#namespace(namespace).documents.push(...documents);
    return documents;
  }

  byRef(namespace: string, ref: string): Document {
    const found = this.#withRef(namespace, ref);
    if (!found) throw new Refusal(404, "ref_not_found", `${namespace} has no ref ${ref}`);
    return found;
  }

  byId(namespace: string, id: string | undefined): Document {
    const found = this.#namespace(namespace).documents.find((document) => document.id === id);
    if (!found) throw new Refusal(404, "document_not_found", `${namespace} has no document ${id}`);
    return found;
  }

  cancel(document: Document, reason: string | null = null): Document {
    if (document.state === "cancelled") return document;
    Object.assign(document, { state: "cancelled", reason, cancelledAt: timestamp() });
    if (document.corrects && document.correctsNamespace) {
      for (const each of this.byId(document.correctsNamespace, document.corrects).corrections) {
        each.state = this.byId(each.namespace, each.id).state;
      }
    }
    return document;
  }

  /** Returns one page with all documents that match. */
  list(namespace: string, query: URLSearchParams): object {
    const { period, state, series, from, to, order } = Object.fromEntries(query);
    if (period) throw unsupported("periods; select documents with from and to");
    const documents = this.#namespace(namespace).documents.filter(
      (each) =>
        (!state || each.state === state) &&
        (!series || each.series === series) &&
        (!from || (each.date ?? "") >= from) &&
        (!to || (each.date ?? "") <= to),
    );
    return { documents: order === "newest" ? documents.reverse() : documents };
  }

  #withRef(namespace: string, ref: string): Document | undefined {
    return this.#namespace(namespace).documents.find((document) => document.ref === ref);
  }

  #corrected({ namespace, corrects, corrects_namespace: other }: Item): Document | undefined {
    return corrects ? this.byId(other ?? namespace, corrects) : undefined;
  }

  #namespace(name: string) {
    const namespace = this.#namespaces.get(name) ?? { last: 0, documents: [] };
    this.#namespaces.set(name, namespace);
    return namespace;
  }
}
