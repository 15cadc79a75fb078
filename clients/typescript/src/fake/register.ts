import type { Document } from "../documents.js";
import type { FakeCounters } from "./counters.js";
import { type Body, checkRange, type Item, Refusal, timestamp, unsupported } from "./protocol.js";

/** The documents of all namespaces. */
export class FakeRegister {
  readonly #counters: FakeCounters;
  readonly #namespaces = new Map<string, { documents: Document[] }>();

  constructor(counters: FakeCounters) {
    this.#counters = counters;
  }

  /** As in a gapless sequence, IDs for an idempotency key are documents. */
  generate(body: Body, keyed: boolean): object {
    const { namespace, ref, count } = body;
    if (Array.isArray(body.series)) return this.#counters.nextInEach(namespace, body.series);
    const known = ref === undefined ? undefined : this.#withRef(namespace, ref);
    if (known) {
      const corrects = body.corrects ?? known.corrects;
      if (known.series !== (body.series ?? null) || known.corrects !== corrects) {
        throw new Refusal(409, "ref_conflict", `${ref} has another series or corrects another ID`);
      }
      return { id: known.id, state: known.state };
    }
    this.check(body, 10_000, Boolean(ref ?? body.date ?? body.corrects));
    if (keyed && this.#counters.isTimestamp(namespace) && (count ?? 1) > 100) {
      throw new Refusal(422, "not_repeatable", "a key covers up to 100 timestamps");
    }
    const ids = this.take(body);
    const recorded = ref !== undefined || (keyed && !this.#counters.isUnprinted(namespace));
    if (recorded) this.record(body, ids, ref ?? null, null);
    return count === undefined ? { id: ids[0] } : { ids };
  }

  check(item: Item, countMax: number, isDocument: boolean): void {
    this.#counters.check(item.namespace, item.series ?? "");
    if (isDocument && this.#counters.isUnprinted(item.namespace)) {
      throw new Refusal(422, "wrong_kind", "unprinted series have no refs, dates or transactions");
    }
    if (item.date && this.#counters.isTimestamp(item.namespace)) {
      throw new Refusal(422, "wrong_kind", "a timestamp has no date");
    }
    checkRange("count", item.count ?? 1, countMax);
    this.#corrected(item);
  }

  take({ namespace, series, count = 1 }: Item): string[] {
    return Array.from({ length: count }, () => this.#counters.next(namespace, series ?? ""));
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
    const namespace = this.#namespaces.get(name) ?? { documents: [] };
    this.#namespaces.set(name, namespace);
    return namespace;
  }
}
