export { Client, type Generated, type GenerateOptions, type RefOptions } from "./client.js";
export type { CallOptions, ClientOptions } from "./cluster.js";
export type { ErrorCode, ProblemCode } from "./codes.js";
export type { CredentialCallback, CredentialRequest } from "./credentials.js";
export type {
  Document,
  DocumentFields,
  Documents,
  DocumentState,
  ListOptions,
  ReasonOptions,
} from "./documents.js";
export { OutcomeUnknownError, RefusedError, TidemarkError, UnavailableError } from "./errors.js";
export type { Lease, LeaseOptions } from "./lease.js";
export type { IdSource, PrefetchOptions } from "./prefetch.js";
export type { NextOptions, SeriesCounters } from "./series.js";
export { timeOf } from "./timestamps.js";
export {
  type ReservedIds,
  type Transaction,
  type TransactionAttempt,
  type TransactionData,
  transactionData,
  type TransactionState,
} from "./transaction-snapshot.js";
export type {
  Compensation,
  OpenTransaction,
  Reservation,
  TransactionBody,
  TransactionOptions,
  Transactions,
} from "./transactions.js";
export { verifyWebhook, type WebhookHeaders, WebhookVerificationError } from "./webhook.js";
