package io.tidemark.simulation;

/** What must hold after every event. */
enum Invariant {
  /** No two ranges of a line overlap. */
  RANGES_DISJOINT,
  /** A high-water mark only rises, and a raise that was answered has happened. */
  MARK_ONLY_RISES,
  /**
   * A period's line is reserved from no earlier than a minute before it begins and no later than it
   * ends, by replicated time; for those who ask for this very period, as much later as the rule
   * says. Where it lies never changes.
   */
  PERIOD_KEPT,
  /** A sequence value lies in a range that this very incarnation reserved. */
  VALUE_INSIDE_OWN_RANGE,
  /** A sequence value is issued once. */
  VALUE_ISSUED_ONCE,
  /** Nothing is issued from a range at or after the place where its holder said it stopped. */
  SEAL_TELLS_THE_TRUTH,
  /** In mode monotonic, a value asked for after another was received is larger. */
  MONOTONIC_IN_ORDER,
  /** An incarnation number is given to one process. */
  INCARNATION_GIVEN_ONCE,
  /** A node's superseded incarnations are granted nothing any more. */
  SUPERSEDED_GAINS_NOTHING,
  /** Windows of one time line do not overlap. */
  WINDOWS_DISJOINT,
  /** A window ends at most the bound after replicated time. */
  WINDOW_WITHIN_BOUND,
  /** A stamp or tick lies in a window that was granted to this very incarnation. */
  STAMP_INSIDE_WINDOW,
  /** An (incarnation, millisecond, counter) is issued once. */
  STAMP_ISSUED_ONCE,
  /** A (worker, tick, sequence) is issued once. */
  SNOWFLAKE_ISSUED_ONCE,
  /** Replicated time never goes back. */
  REPLICATED_TIME_RISES,
  /** Replicated time never runs ahead of what a majority of the voters has last reported. */
  REPLICATED_TIME_FOLLOWS_MAJORITY,
  /** A namespace number belongs to one name. */
  NAMESPACE_NUMBER_GIVEN_ONCE,
  /** A refused command changes no row and no counter; only clocks may have moved. */
  REFUSAL_LEAVES_NOTHING,
  /** Replicas that applied the same entries have the same state and gave the same replies. */
  REPLICAS_AGREE,
  /** The rows that the cluster's record counts are there. */
  ROWS_COUNTED,
  /** Nobody changes access by a key that the log has ended, or never made. */
  ENDED_KEY_CHANGES_NOTHING,
  /** The root keys and the numbers of keys on record are those of the rows. */
  KEYS_COUNTED,
  /** A request that is made again is answered as before. */
  REQUEST_ANSWERED_ALIKE,
  /** A document has the number that it was given first. */
  DOCUMENT_HAS_ONE_NUMBER,
  /**
   * A transaction that has ended keeps its end and its numbers; a committed one can be cancelled.
   */
  TRANSACTION_ENDS_ONCE,
  /** A transaction expires no earlier than its time, by what a majority's clocks have reached. */
  TRANSACTION_EXPIRES_IN_TIME,
  /**
   * Each opening of a transaction has a new attempt, and a command for an earlier one is refused.
   */
  STALE_ATTEMPT_REFUSED,
  /** Every value below the mark of a gapless line is a document's, or on record as a gap. */
  EVERY_VALUE_ACCOUNTED_FOR,
  /** A lease is one holder's at a time, and its tokens only rise. */
  LEASE_HELD_BY_ONE,
  /** No two generators have a worker number of a pool for the same time. */
  POOL_WINDOWS_DISJOINT,
  /** Every change is told by one event, and no event can be left out without a trace. */
  EVERY_CHANGE_TOLD,
  /**
   * What a voided or expired transaction has to undo stays on record until its receiver has
   * answered, or a person has dismissed it, and there is always one step that is next.
   */
  COMPENSATION_KEPT,
  /**
   * None is called before those of later steps are over and the last answer has come or is lost,
   * and none of a transaction that is open or committed.
   */
  COMPENSATION_IN_TURN,
  /** Applying a well-formed entry to an undamaged state never throws. */
  APPLY_NEVER_THROWS,
  /** Nothing is stamped in a window that was held for longer than the bound. */
  HOLDING_EXPIRES,
  /** Nothing is issued by a rule that was replaced longer ago than the bound. */
  RULE_ENDS,
  /** Once all faults are over, every node issues again. */
  SERVES_AFTER_HEALING
}
