import { isDeepStrictEqual } from "node:util";
import type { Document } from "../documents.js";
import type { FakeCounters } from "./counters.js";
import {
  type Body,
  check,
  checkDay,
  type CheckedItem,
  checkForm,
  checkRange,
  KEY,
  readItem,
  Refusal,
  timestamp,
  unsupported,
} from "./protocol.js";

const CORRECTIONS_MAX = 100;

/**
 * The documents and idempotency records of all namespaces. `pending` are the items of open
 * transactions, whose corrections count already.
 */
export class FakeRegister {
  readonly #counters: FakeCounters;
  readonly #namespaces = new Map<string, { documents: Document[] }>();
  readonly #replays = new Map<string, { item: CheckedItem; ids: string[] }>();

  constructor(counters: FakeCounters) {
    this.#counters = counters;
  }

  generate(body: Body, key: string | null, pending: CheckedItem[]): object {
    const item = readItem(body, 10_000);
    if (body.ref !== undefined) {
      const { id, state } = this.#bind(item, body.ref, pending);
      return { id, state };
    }
    const ids = key === null ? this.#issue(item, false, pending) : this.#once(item, key, pending);
    return body.count === undefined && !Array.isArray(body.series) ? { id: ids[0] } : { ids };
  }

  #once(item: CheckedItem, key: string, pending: CheckedItem[]): string[] {
    checkForm("idempotencyKey", key, KEY);
    const first = this.#replays.get(key) ?? { item, ids: this.#issue(item, true, pending) };
    this.#replays.set(key, first);
    if (isDeepStrictEqual(first.item, item)) return first.ids;
    throw new Refusal(422, "idempotency_key_reused", "the key was used for another request");
  }

  #issue(item: CheckedItem, keyed: boolean, pending: CheckedItem[]): string[] {
    const { namespace, series, date, corrects } = item;
    if (Array.isArray(series)) return this.#counters.nextInEach(namespace, series);
    this.checkCorrects(item, pending);
    if (date ?? corrects) this.#counters.checkDocuments(namespace);
    const sequence = this.#counters.isSequence(namespace);
    // As in a gapless sequence, the numbers for a key are documents.
    const recorded = keyed && sequence && !this.#counters.isUnprinted(namespace);
    check(recorded || !corrects, "corrects needs a ref, or an idempotency key in a sequence");
    this.#counters.check(namespace, series, date);
    if (keyed && !sequence && item.count > 100) {
      throw new Refusal(422, "not_repeatable", "a key covers up to 100 IDs of this kind");
    }
    const ids = this.take(item);
    if (recorded) this.record(item, ids, null, null);
    return ids;
  }

  #bind(item: CheckedItem, ref: string, pending: CheckedItem[]): Document {
    const { namespace, series, date, corrects } = item;
    this.#counters.checkDocuments(namespace);
    this.#counters.check(namespace, series, date);
    if (!this.#withRef(namespace, ref)) {
      this.checkCorrects(item, pending);
      this.record(item, this.take(item), ref, null);
    }
    const known = this.byRef(namespace, ref);
    const target = { namespace: known.correctsNamespace ?? namespace, id: known.corrects };
    if (known.series === series && isDeepStrictEqual(corrects ?? target, target)) return known;
    throw new Refusal(409, "ref_conflict", `${ref} has another series or corrects another ID`);
  }

  checkCorrects({ corrects, count }: CheckedItem, pending: CheckedItem[]): void {
    if (!corrects) return;
    const known = pending
      .filter((item) => isDeepStrictEqual(item.corrects, corrects))
      .reduce(
        (sum, item) => sum + item.count,
        this.byId(corrects.namespace, corrects.id).corrections.length,
      );
    if (known + count <= CORRECTIONS_MAX) return;
    const detail = `${corrects.id} can have ${CORRECTIONS_MAX} corrections, and has ${known}`;
    throw new Refusal(429, "limit_reached", detail);
  }

  take({ namespace, series, count }: CheckedItem): string[] {
    return Array.from({ length: count }, () => this.#counters.next(namespace, series ?? ""));
  }

  record(
    item: CheckedItem,
    ids: string[],
    ref: string | null,
    transaction: string | null,
  ): Document[] {
    const { namespace, series, corrects, date } = item;
    const documents = ids.map((id): Document => ({
      id,
      ref,
      transaction,
      series,
      date: date ?? timestamp().slice(0, 10),
      corrects: corrects?.id ?? null,
      correctsNamespace: corrects && corrects.namespace !== namespace ? corrects.namespace : null,
      state: "issued",
      period: null,
      issuedAt: timestamp(),
      by: null,
      reason: null,
      cancelledAt: null,
      cancelledBy: null,
      corrections: [],
    }));
    if (corrects) {
      // The getter follows a later cancellation.
      const corrections = documents.map((document) => ({
        id: document.id,
        namespace,
        get state() {
          return document.state;
        },
      }));
      this.byId(corrects.namespace, corrects.id).corrections.push(...corrections);
    }
    this.#namespace(namespace).documents.push(...documents);
    return documents;
  }

  byRef(namespace: string, ref: string): Document {
    const found = this.#withRef(namespace, ref);
    if (!found) throw new Refusal(404, "ref_not_found", `${namespace} has no ref ${ref}`);
    return found;
  }

  byId(namespace: string, id: string): Document {
    const found = this.#namespace(namespace).documents.find((document) => document.id === id);
    if (!found) throw new Refusal(404, "document_not_found", `${namespace} has no document ${id}`);
    return found;
  }

  cancel(document: Document, reason: string | null): Document {
    if (document.state === "cancelled") return document;
    return Object.assign(document, { state: "cancelled", reason, cancelledAt: timestamp() });
  }

  /** Returns one page with all documents that match. */
  list(namespace: string, query: URLSearchParams): object {
    const { period, state, series, from, to, order, limit = "100" } = Object.fromEntries(query);
    checkRange("pageSize", Number(limit), 1_000);
    checkForm("state", state ?? "", /^(issued|cancelled|)$/);
    checkForm("order", order ?? "", /^(oldest|newest|)$/);
    if (from) checkDay("from", from);
    if (to) checkDay("to", to);
    check(!from || !to || from <= to, "to must not be earlier than from");
    if (period) throw unsupported("periods");
    if (series) {
      this.#counters.checkDocuments(namespace);
      this.#counters.check(namespace, series, null);
    }
    const documents = this.#namespace(namespace).documents.filter(
      (each) =>
        (!state || each.state === state) &&
        (!series || each.series === series) &&
        (!from || (each.date ?? "") >= from) &&
        (!to || (each.date ?? "").slice(0, 10) <= to),
    );
    return { documents: order === "newest" ? documents.reverse() : documents };
  }

  #withRef(namespace: string, ref: string): Document | undefined {
    return this.#namespace(namespace).documents.find((document) => document.ref === ref);
  }

  #namespace(name: string) {
    const namespace = this.#namespaces.get(name) ?? { documents: [] };
    this.#namespaces.set(name, namespace);
    return namespace;
  }
}
