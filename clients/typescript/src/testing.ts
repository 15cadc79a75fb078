import { Client } from "./client.js";
import { FakeNode } from "./fake/node.js";
import type { RecordedCompensation } from "./fake/transactions.js";

export type { RecordedCompensation };

/**
 * A client for tests, with its own cluster in memory. It opens no connection.
 *
 * Every namespace exists and counts "1", "2", ..., except that `default` gives UUIDs. There are no
 * templates, periods, permissions or quotas. Transactions and leases expire by `Date.now()`.
 */
export class FakeClient extends Client {
  readonly #node: FakeNode;

  constructor() {
    const node = new FakeNode();
    super("http://tidemark.invalid", { fetch: node.fetch });
    this.#node = node;
  }

  /** All compensations, in the order of their registration. The fake sends no webhooks. */
  get compensations(): RecordedCompensation[] {
    return this.#node.transactions.compensations();
  }
}
