import { isDeepStrictEqual } from "node:util";
import type { Document } from "../documents.js";
import type { TransactionData, TransactionState } from "../transaction-snapshot.js";
import { type Body, type Item, Refusal, timestamp, ttlMs } from "./protocol.js";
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
  items: (Item & { ids: string[] | null })[];
  documents: Document[];
  shared: boolean;
  reopened: boolean;
}

export class FakeTransactions {
  readonly #register: FakeRegister;
  readonly #current = new Map<string, Attempt>();
  readonly #compensations: { id: string; url: string; body: unknown; owner: Attempt }[] = [];
  #lastAttempt = 0;

  constructor(register: FakeRegister) {
    this.#register = register;
  }

  open(id: string, { reserve = [], ttl, ref }: Partial<Body>): TransactionData {
    if (!/^[\w.-]{1,64}$/.test(id)) {
      const detail = "a transaction's ID has 1 to 64 letters, digits, dots, dashes or underscores";
      throw new Refusal(422, "request_invalid", detail);
    }
    const known = this.#current.get(id);
    if (known && stateOf(known) !== "expired") {
      known.shared = true;
      return show(known);
    }
    if (reserve.length > 16) {
      throw new Refusal(422, "request_invalid", "a transaction has at most 16 items");
    }
    for (const item of reserve) this.#register.check(item, 1_000, true);
    const attempt: Attempt = {
      view: {
        id,
        state: "open",
        attempt: String(++this.#lastAttempt),
        ref: ref ?? null,
        reason: null,
        openedAt: timestamp(),
        expiresAt: timestamp(ttlMs(ttl)),
        endedAt: null,
      },
      items: reserve.map((item) => ({
        ...item,
        ids: item.number_at === "reserve" ? this.#register.take(item) : null,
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
    if (!this.#current.has(id) && !body.attempt) this.open(id, {});
    const attempt = inState(this.#own(id, body), "open", "expired", "voided");
    return unlessShared && attempt.shared ? show(attempt) : end(attempt, "voided", body.reason);
  }

  cancel(id: string, body: Body): TransactionData {
    const attempt = inState(this.#get(id), "committed", "cancelled");
    for (const document of attempt.documents) this.#register.cancel(document, body.reason);
    return end(attempt, "cancelled", body.reason);
  }

  cancelOnlyDocument(id: string, body: Body): void {
    if (this.#get(id).documents.length > 1) {
      throw new Refusal(409, "part_of_transaction", `cancel transaction ${id} instead`);
    }
    this.cancel(id, body);
  }

  compensate(transaction: string, request: Body): { id: string } {
    const owner = inState(this.#own(transaction, request), "open");
    const { url, body = {} } = request;
    const known = this.#compensations.find(
      (each) => each.owner === owner && each.url === url && isDeepStrictEqual(each.body, body),
    );
    const id = known?.id ?? `cp_${this.#compensations.length + 1}`;
    if (!known) this.#compensations.push({ id, url, body, owner });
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
    const found = this.#get(id);
    if (body.attempt ? body.attempt !== found.view.attempt : found.reopened) {
      const detail = `transaction ${id} was reopened; send the attempt of your own opening`;
      throw new Refusal(409, "transaction_ended", detail);
    }
    return found;
  }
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
  }
  return view.state;
}

function end(attempt: Attempt, state: TransactionState, reason?: string): TransactionData {
  if (attempt.view.state !== state) {
    attempt.view = { ...attempt.view, state, reason: reason ?? null, endedAt: timestamp() };
  }
  return show(attempt);
}

function show(attempt: Attempt): TransactionData {
  const state = stateOf(attempt);
  const reserved = attempt.items.map(
    ({ namespace, count = 1, series = null, date = null, ids }) => {
      return { namespace, count, series, date, ids, period: null };
    },
  );
  return { ...attempt.view, state, reserved };
}
