package io.tidemark.node.log.counter;

/**
 * Why a request for an ordered counter took its path. All but {@link #HELD} take the log. The names
 * are labels of a metric, and are sent to peers.
 */
public enum CounterReason {
  /** The leader held the values. */
  HELD,
  /** The leader had to reserve first. */
  REFILL,
  /** The counter is not busy. */
  QUIET,
  /** The rule lets the leader hold nothing. */
  RULE,
  /** The request has a series. */
  SERIES,
  /** The request has a date that needs a reservation of its own. */
  DATE,
  /** The request has a ref or an idempotency key. */
  IDEMPOTENT,
  /** Every value must be archived before it is issued. */
  ARCHIVE_SYNC,
  /** The request was made under another rule than the leader's. */
  RULE_CHANGED,
  /** The line may not issue now, or the leader gave no reason that this version knows. */
  CLOSED,
  /** The node doubts its clock, and so its timestamps. */
  CLOCK,
  /** No leader is known, or a majority has not confirmed its term. */
  NO_LEADER,
  /** The leader did not respond. */
  NO_RESPONSE,
  /** A queue, or the leader's room for counters, is full. */
  OVERLOAD,
  /** The leader's reservation failed. */
  REFILL_FAILED
}
