package io.tidemark.core.transaction;

/** How a {@link TransactionRecord transaction} stands. It ends once. */
public enum TransactionState {
  /** Its numbers are promised, or reserved already. */
  OPEN,
  /** Its numbers are those of documents. */
  COMMITTED,
  /** Somebody ended it; it has no numbers, or they are explained. */
  VOIDED,
  /** Its time ended it. */
  EXPIRED,
  /** Its numbers were those of documents that are void now. */
  CANCELLED,
  /**
   * It was open in a backup. The cluster of that backup may have ended it since, so that a person
   * has to say.
   */
  UNKNOWN
}
