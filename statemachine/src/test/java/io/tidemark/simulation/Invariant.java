package io.tidemark.simulation;

/** What must hold after every event. */
enum Invariant {
  /** No two ranges of a line overlap. */
  RANGES_DISJOINT,
  /** A high-water mark only increases, and an acknowledged raise has taken effect. */
  MARK_ONLY_RISES,
  /**
   * A period's line accepts reservations from a minute before the period begins until it ends, by
   * replicated time. Requests that name the period may be as much later as the rule allows. The
   * bounds of a period never change. Only an accepted transaction of a gapless sequence outlasts
   * it, and must.
   */
  PERIOD_KEPT,
  /** A sequence value lies in a range that the issuing incarnation reserved. */
  VALUE_INSIDE_OWN_RANGE,
  /** A sequence value is issued at most once. */
  VALUE_ISSUED_ONCE,
  /** Nothing is issued from a range at or after the value at which its holder sealed it. */
  SEAL_TELLS_THE_TRUTH,
  /** In monotonic mode, a value requested after another was received is larger. */
  MONOTONIC_IN_ORDER,

  /**
   * An unprinted series grants exactly its next values, also after its deletion. Only a seed, a
   * raise or a restore skips any, and only a retry gets the same ones.
   */
  SERIES_DENSE,
  /** An incarnation number is assigned to only one process. */
  INCARNATION_GIVEN_ONCE,
  /** Nothing is granted to a node's superseded incarnations, or to an issuer without a lease. */
  SUPERSEDED_GAINS_NOTHING,
  /** Windows of one time line do not overlap. */
  WINDOWS_DISJOINT,
  /** A window ends no further ahead of replicated time than the bound allows. */
  WINDOW_WITHIN_BOUND,
  /** A stamp or tick lies in a window that was granted to the issuing incarnation. */
  STAMP_INSIDE_WINDOW,
  /** An (incarnation, millisecond, counter) is issued at most once. */
  STAMP_ISSUED_ONCE,
  /** A (worker, tick, sequence) is issued at most once. */
  SNOWFLAKE_ISSUED_ONCE,
  /** Replicated time never goes back. */
  REPLICATED_TIME_RISES,
  /** Replicated time never runs ahead of what a majority of the voters has last reported. */
  REPLICATED_TIME_FOLLOWS_MAJORITY,
  /** Replicated time takes no step above the limit by itself. */
  TIME_STEP_WITHIN_LIMIT,
  /** Replicated time steps over an hour only if most voters report that so much has elapsed. */
  CLOCK_JUMP_HELD,
  /** A namespace number belongs to one name. */
  NAMESPACE_NUMBER_GIVEN_ONCE,
  /** A refused command changes no row and no counter; only clocks may have moved. */
  REFUSAL_LEAVES_NOTHING,
  /** Replicas that applied the same entries have the same state and gave the same replies. */
  REPLICAS_AGREE,
  /** The row counts in the cluster record match the tables. */
  ROWS_COUNTED,
  /** A revoked or unknown key can't change access. */
  ENDED_KEY_CHANGES_NOTHING,
  /** The stored root keys and key counts match the key rows. */
  KEYS_COUNTED,
  /** A retried idempotent request gets its original result. */
  REQUEST_ANSWERED_ALIKE,
  /**
   * A document keeps the first number assigned to it, also when cancelled, until its retention has
   * passed.
   */
  DOCUMENT_HAS_ONE_NUMBER,
  /**
   * A document never gets a number that another one has had, whether from this cluster, from the
   * one before a restore, or from a system that it imported from or continued after.
   */
  NUMBER_HAS_ONE_DOCUMENT,
  /** A namespace that a restore holds numbers nothing until it is resumed, and then it does. */
  HELD_UNTIL_RESUMED,
  /** On a chronological line, a new number is dated no earlier than any before it. */
  DATES_IN_ORDER,
  /** An overwrite reverses only an imported cancellation that no client has requested since. */
  CANCELLATION_FINAL,
  /** No new document gets a date that its node chose and that has ended since. */
  DATE_NOT_ENDED,
  /** No document of a closed day is added or cancelled, except by an import during a hold. */
  CLOSED_BOOKS_UNCHANGED,
  /** The index of corrections has exactly the stored documents that correct another. */
  CORRECTIONS_LINKED_BOTH_WAYS,
  /**
   * A finished transaction keeps its state and its numbers, except that a committed one can be
   * cancelled.
   */
  TRANSACTION_ENDS_ONCE,
  /** A transaction doesn't expire before a majority of the clocks has reached its deadline. */
  TRANSACTION_EXPIRES_IN_TIME,
  /**
   * Each opening of a transaction has a new attempt, and a command that may be for an earlier one
   * is refused.
   */
  STALE_ATTEMPT_REFUSED,
  /**
   * A void leaves an attempt alone if, and only if, it is conditional and the attempt is shared.
   */
  SHARED_ATTEMPT_SPARED,
  /** Every value below the mark of a gapless line belongs to a document or to a recorded gap. */
  EVERY_VALUE_ACCOUNTED_FOR,
  /** A lease has one holder at a time, and its fencing tokens only increase. */
  LEASE_HELD_BY_ONE,
  /** No two generators hold the same worker number of a pool for the same time. */
  POOL_WINDOWS_DISJOINT,
  /** Every change emits one event, and a missing event is detectable. */
  EVERY_CHANGE_TOLD,
  /**
   * Each compensation of a voided or expired transaction is stored until its receiver has responded
   * or an operator has dismissed it. Exactly one step is always next.
   */
  COMPENSATION_KEPT,
  /**
   * A compensation is called only after those of later steps have finished and the last response
   * has arrived or timed out. None is called for an open or committed transaction.
   */
  COMPENSATION_IN_TURN,
  /** Neither a replay nor a rejected command changes a tenant's usage. */
  REPLAY_IS_FREE,
  /** Applying a well-formed entry to an undamaged state never throws. */
  APPLY_NEVER_THROWS,
  /** Nothing is stamped in a window that was held for longer than the bound. */
  HOLDING_EXPIRES,
  /** Nothing is issued by a rule that was replaced longer ago than the bound. */
  RULE_ENDS,
  /** An issuer that is reported to have applied a rule never issues by an earlier one. */
  IN_FORCE_IS_TRUE,
  /**
   * An issuer that is no longer listed issues no sequence values from memory, unless served time
   * has just advanced by three minutes.
   */
  UNLISTED_HAS_STOPPED,
  /** After all faults have healed, every node issues IDs again. */
  SERVES_AFTER_HEALING
}
