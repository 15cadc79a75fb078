import { isDeepStrictEqual } from "node:util";
import type { Document } from "../documents.js";
import type { TransactionData, TransactionState } from "../transaction-snapshot.js";
import type { FakeCounters } from "./counters.js";
import {
  type Body,
  check,
  checkCompensation,
  type CheckedItem,
  checkForm,
  LABEL,
  orNull,
  readItem,
  Refusal,
  timestamp,
  ttlMs,
} from "./protocol.js";
import type { FakeRegister } from "./register.js";

export interface RecordedCompensation {
  id: string;
  transaction: string;
  url: string;
  body: unknown;
  /** Whether a cluster would send the webhook, because its attempt was voided or has expired. */
  due: boolean;
}

interface Attempt {
  view: Omit<TransactionData, "reserved">;
  items: (CheckedItem & { ids: string[] | null })[];
  documents: Document[];
  shared: boolean;
  reopened: boolean;
}

const ITEMS_MAX = 16;
const COMPENSATIONS_MAX = 16;

export class FakeTransactions {
  readonly #counters: FakeCounters;
  readonly #register: FakeRegister;
  readonly #current = new Map<string, Attempt>();
  readonly #compensations: { id: string; url: string; body: unknown; owner: Attempt }[] = [];
  #lastAttempt = 0;

  constructor(counters: FakeCounters, register: FakeRegister) {
    this.#counters = counters;
    this.#register = register;
  }

  /** Returns the items of all open transactions. */
  pending(): CheckedItem[] {
    return [...this.#current.values()].flatMap((each) =>
      stateOf(each) === "open" ? each.items : [],
    );
  }

  open(id: string, { reserve = [], ttl, ref }: Partial<Body>): TransactionData {
    const expiresAt = timestamp(ttlMs(30, ttl));
    check(reserve.length <= ITEMS_MAX, `a transaction has at most ${ITEMS_MAX} items`);
    const items = reserve.map((item) => readItem(item, 1_000));
    for (const { series } of items) if (series !== null) checkForm("series", series, LABEL);
    for (const item of items) this.#counters.checkItem(item);
    const known = this.#current.get(id);
    if (known && stateOf(known) !== "expired") return join(known, items, orNull(ref));
    items.forEach((item, i) =>
      this.#register.checkCorrects(item, [...this.pending(), ...items.slice(0, i)]),
    );
    const attempt: Attempt = {
      view: {
        id,
        state: "open",
        attempt: String(++this.#lastAttempt),
        ref: orNull(ref),
        reason: null,
        openedAt: timestamp(),
        expiresAt,
        endedAt: null,
      },
      items: items.map((item) => ({
        ...item,
        ids: item.numberAt === "reserve" ? this.#register.take(item) : null,
      })),
      documents: [],
      shared: false,
      reopened: known !== undefined,
    };
    this.#current.set(id, attempt);
    return show(attempt);
  }

  find(id: string): TransactionData {
    return show(this.#get(id));
  }

  commit(id: string, body: Body): TransactionData {
    const attempt = inState(this.#own(id, body), "open", "committed");
    if (attempt.view.state === "open") {
      for (const item of attempt.items) {
        item.ids ??= this.#register.take(item);
        attempt.documents.push(...this.#register.record(item, item.ids, null, id));
      }
    }
    return end(attempt, "committed");
  }

  void(id: string, body: Body, unlessShared: boolean): TransactionData {
    if (!this.#current.has(id) && !body.attempt) {
      // A void may precede the opening.
      this.open(id, {});
      this.#get(id).view.attempt = null;
    }
    const attempt = inState(this.#own(id, body), "open", "expired", "voided");
    return unlessShared && attempt.shared ? show(attempt) : end(attempt, "voided", body.reason);
  }

  cancel(id: string, body: Body): TransactionData {
    const attempt = inState(this.#get(id), "committed", "cancelled");
    for (const document of attempt.documents) this.#register.cancel(document, orNull(body.reason));
    return end(attempt, "cancelled", body.reason);
  }

  cancelOnlyDocument(id: string, body: Body): void {
    if (this.#get(id).documents.length > 1) {
      throw new Refusal(409, "part_of_transaction", `cancel transaction ${id} instead`);
    }
    this.cancel(id, body);
  }

  compensate(transaction: string, request: Body): { id: string } {
    const { url } = request;
    const body = request.body ?? {};
    checkCompensation(url, body);
    const owner = inState(this.#own(transaction, request), "open");
    const own = this.#compensations.filter((each) => each.owner === owner);
    const known = own.find((each) => each.url === url && isDeepStrictEqual(each.body, body));
    if (known) return { id: known.id };
    if (own.length === COMPENSATIONS_MAX) {
      const detail = `a transaction has up to ${COMPENSATIONS_MAX} compensations`;
      throw new Refusal(429, "limit_reached", detail);
    }
    const id = `cp_${this.#compensations.length + 1}`;
    this.#compensations.push({ id, url, body, owner });
    return { id };
  }

  compensations(): RecordedCompensation[] {
    return this.#compensations.map(({ owner, ...compensation }) => ({
      ...compensation,
      transaction: owner.view.id,
      due: ["voided", "expired"].includes(stateOf(owner)),
    }));
  }

  #get(id: string): Attempt {
    const found = this.#current.get(id);
    if (!found) throw new Refusal(404, "transaction_not_found", `there is no transaction ${id}`);
    return found;
  }

  /** Returns the current attempt. The request must name it, unless it is the first. */
  #own(id: string, body: Body): Attempt {
    checkForm("attempt", body.attempt ?? "1", /^[1-9]\d{0,17}$/);
    const found = this.#get(id);
    if (body.attempt ? body.attempt !== found.view.attempt : found.reopened) {
      const detail = `transaction ${id} was reopened; send the attempt of your own opening`;
      throw new Refusal(409, "transaction_ended", detail);
    }
    return found;
  }
}

function join(known: Attempt, items: CheckedItem[], ref: string | null): TransactionData {
  const { id, attempt } = known.view;
  if (attempt === null) throw new Refusal(409, "transaction_ended", `transaction ${id} is voided`);
  // A retry may have other dates, and may leave out what a document corrects.
  const repeats = (first: Attempt["items"][number], i: number) => {
    const corrects = items[i]?.corrects ?? first.corrects;
    return isDeepStrictEqual(first, { ...items[i], date: first.date, ids: first.ids, corrects });
  };
  if (
    known.view.ref !== ref ||
    known.items.length !== items.length ||
    !known.items.every(repeats)
  ) {
    throw new Refusal(422, "idempotency_key_reused", `${id} has other items or another ref`);
  }
  known.shared = true;
  return show(known);
}

function inState(attempt: Attempt, ...states: TransactionState[]): Attempt {
  const state = stateOf(attempt);
  if (states.includes(state)) return attempt;
  throw new Refusal(409, "transaction_ended", `transaction ${attempt.view.id} is ${state}`);
}

/** Expires the attempt if its time has come. */
function stateOf({ view }: Attempt): TransactionState {
  if (view.state === "open" && view.expiresAt && view.expiresAt <= timestamp()) {
    view.state = "expired";
    view.endedAt = view.expiresAt;
    view.expiresAt = null;
  }
  return view.state;
}

function end(attempt: Attempt, state: TransactionState, reason?: string): TransactionData {
  if (attempt.view.state !== state) {
    attempt.view = {
      ...attempt.view,
      state,
      reason: orNull(reason),
      expiresAt: null,
      endedAt: timestamp(),
    };
  }
  return show(attempt);
}

function show(attempt: Attempt): TransactionData {
  const state = stateOf(attempt);
  const reserved = attempt.items.map(({ namespace, count, series, date, ids }) => {
    return { namespace, count, series, date, ids, period: null };
  });
  return { ...attempt.view, state, reserved };
}
