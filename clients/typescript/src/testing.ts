import { Client } from "./client.js";
import { FakeCounters, type FakeOptions } from "./fake/counters.js";
import { FakeNode } from "./fake/node.js";
import type { RecordedCompensation } from "./fake/transactions.js";

export type { FakeOptions, RecordedCompensation };

/**
 * A client for tests, with its own cluster in memory. It opens no connection.
 *
 * Every namespace exists and counts "1", "2", ..., except that `default` gives UUIDs. If its first
 * request has a series, each series counts separately, as in "berlin-1". There are no other
 * templates, and no periods, permissions or quotas. Transactions and leases expire by
 * `Date.now()`.
 */
export class FakeClient extends Client {
  readonly #node: FakeNode;

  constructor(options: FakeOptions = {}) {
    const node = new FakeNode(new FakeCounters(options));
    super("http://tidemark.invalid", { fetch: node.fetch });
    this.#node = node;
  }

  /** All compensations, in the order of their registration. The fake sends no webhooks. */
  get compensations(): RecordedCompensation[] {
    return this.#node.transactions.compensations();
  }
}
