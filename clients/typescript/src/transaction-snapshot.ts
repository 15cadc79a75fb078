/** `unknown` means that it was open in a restored backup. A newer server can send other states. */
export type TransactionState =
  "open" | "committed" | "voided" | "expired" | "cancelled" | "unknown";

/** Identifies one opening, so that a stalled worker can't end the transaction of its successor. */
export interface TransactionAttempt {
  id: string;
  /** Null is refused once the transaction has been reopened. */
  attempt: string | null;
}

export interface ReservedIds {
  namespace: string;
  count: number;
  series: string | null;
  period: string | null;
  date: string | null;
  ids: string[] | null;
}

/** A snapshot of a transaction. Times are RFC 3339 in UTC. */
export interface Transaction extends TransactionAttempt {
  state: TransactionState;
  ref: string | null;
  reason: string | null;
  openedAt: string;
  expiresAt: string | null;
  endedAt: string | null;
  reserved: ReservedIds[];
  /** What the request to open it probably did not intend. */
  warnings?: string[];
  /** Returns its IDs in a namespace; empty until they are assigned, by default at the commit. */
  ids(namespace: string): string[];
}

export type TransactionData = Omit<Transaction, "ids">;

/** Returns the fields without the methods, which `structuredClone` and `postMessage` reject. */
export function transactionData(transaction: Transaction): TransactionData {
  const fields = Object.entries(transaction).filter(([, value]) => typeof value !== "function");
  return Object.fromEntries(fields) as TransactionData;
}
