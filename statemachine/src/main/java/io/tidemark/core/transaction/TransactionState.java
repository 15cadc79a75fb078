package io.tidemark.core.transaction;

/** The state of a {@link TransactionRecord transaction}. */
public enum TransactionState {
  /** It has reserved capacity, or its numbers already. */
  OPEN,
  /** Its numbers belong to documents. */
  COMMITTED,
  /** A caller aborted it. Any numbers that it had are recorded as gaps. */
  VOIDED,
  /** Its deadline passed. */
  EXPIRED,
  /** It was committed, and its documents were later declared void. */
  CANCELLED,
  /**
   * It was open in a backup. The original cluster may have ended it since, so it needs a manual
   * decision.
   */
  UNKNOWN
}
