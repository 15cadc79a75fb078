import { randomUUID } from "node:crypto";
import { asArray, asString } from "../wire.js";
import type { FakeCounters } from "./counters.js";
import {
  type Body,
  checkForm,
  checkText,
  KEY,
  LABEL,
  NAME,
  orNull,
  printedId,
  readBody,
  Refusal,
  ttlMs,
  unsupported,
} from "./protocol.js";
import { FakeRegister } from "./register.js";
import { FakeTransactions } from "./transactions.js";

/** Serves the client's requests from memory. Responses use camel case, which the client accepts. */
export class FakeNode {
  readonly #counters: FakeCounters;
  readonly #register: FakeRegister;
  readonly transactions: FakeTransactions;
  readonly #idsByKey = new Map<string, string>();
  readonly #leases = new Map<string, { holder: string; token: string; end: number }>();
  #lastToken = 0;

  constructor(counters: FakeCounters) {
    this.#counters = counters;
    this.#register = new FakeRegister(counters);
    this.transactions = new FakeTransactions(counters, this.#register);
  }

  readonly fetch: typeof fetch = (input, { method = "GET", headers, body } = {}) => {
    const url = input instanceof Request ? input.url : input;
    try {
      const fields = readBody(typeof body === "string" ? body : "{}");
      return respond(200, this.#route(method, new URL(url), new Headers(headers), fields));
    } catch (error) {
      // If this threw, the client would retry until its deadline.
      const refusal =
        error instanceof Refusal ? error : unsupported(`this request: ${String(error)}`);
      const { status, code, message: detail } = refusal;
      return respond(status, { code, detail, outcome: "refused" });
    }
  };

  #route(method: string, url: URL, headers: Headers, body: Body): object {
    const path = url.pathname.split("/").slice(2).map(decodeURIComponent);
    const [, name = "", , ref = ""] = path;
    const pattern = path.map((part, i) =>
      i === 1 || (i === 3 && path[2] === "refs") ? "*" : part,
    );
    const key = headers.get("idempotency-key");
    const { transactions } = this;
    const register = this.#register;
    if (name.includes("/"))
      throw new Refusal(404, "path_not_found", "a name can't contain a slash");
    if (name) checkForm("the name", name, path[0] === "transactions" ? LABEL : NAME);
    switch (`${method} ${pattern.join("/")}`) {
      case "POST generate":
        return register.generate(body, key, transactions.pending());
      case "GET namespaces/*/counter":
        return this.#counters.counter(name);
      case "POST namespaces/*/series/read":
        return this.#counters.read(name, asArray(body.series).map(asString));
      case "POST namespaces/*/series/delete":
        return this.#counters.delete(name, asArray(body.series).map(asString));
      case "GET namespaces/*/refs/*":
        return register.byRef(name, ref);
      case "POST namespaces/*/refs/*/cancel":
        return register.cancel(register.byRef(name, ref), orNull(body.reason));
      case "GET namespaces/*/documents":
        return register.list(name, url.searchParams);
      case "POST namespaces/*/documents/cancel": {
        const document = register.byId(name, printedId("id", body.id ?? ""));
        if (document.transaction && document.state !== "cancelled") {
          transactions.cancelOnlyDocument(document.transaction, body);
        }
        return register.cancel(document, orNull(body.reason));
      }
      case "POST transactions": {
        checkForm("idempotencyKey", key, KEY);
        const id = this.#idsByKey.get(key ?? "") ?? `tx_${randomUUID()}`;
        this.#idsByKey.set(key ?? "", id);
        return transactions.open(id, body);
      }
      case "PUT transactions/*":
        return transactions.open(name, body);
      case "GET transactions/*":
        return transactions.find(name);
      case "POST transactions/*/commit":
        return transactions.commit(name, body);
      case "POST transactions/*/void":
        return transactions.void(name, body, headers.get("tidemark-void") === "unless-shared");
      case "POST transactions/*/cancel":
        return transactions.cancel(name, body);
      case "POST transactions/*/compensations":
        return transactions.compensate(name, body);
      case "PUT leases/*":
        return this.#acquire(name, body);
      case "DELETE leases/*":
        if (this.#leases.get(name)?.token === url.searchParams.get("token")) {
          this.#leases.delete(name);
        }
        return {};
      default:
        throw unsupported(`${method} ${url.pathname}`);
    }
  }

  #acquire(name: string, { holder, ttl }: Body): object {
    const ms = ttlMs(1, ttl);
    checkForm("holder", holder, /^\P{Cc}+$/u);
    checkText("holder", holder);
    const last = this.#leases.get(name);
    const held = last && last.end > Date.now() ? last : undefined;
    if (held && held.holder !== holder) {
      throw new Refusal(409, "lease_held", `${held.holder} holds ${name}`);
    }
    const token = held?.token ?? String(++this.#lastToken);
    this.#leases.set(name, { holder, token, end: Date.now() + ms });
    return { token, ttlRemainingMillis: ms };
  }
}

/** A real `Response` reads from a stream, which a test's fake timers can stop. */
function respond(status: number, body: object): Promise<Response> {
  const text = Promise.resolve(JSON.stringify(body));
  return Promise.resolve({ status, headers: new Headers(), text: () => text } as Response);
}
