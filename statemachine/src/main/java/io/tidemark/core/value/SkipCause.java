package io.tidemark.core.value;

/** Why values of a sequence are never issued. The names are labels of a metric. */
public enum SkipCause {
  /** A raise moved the mark past them. */
  RAISE,
  /** Their holder gave them up while it kept serving. */
  DROPPED,
  /** Their holder was drained or stopped. */
  STOP,
  /** Their holder ended without notice. Only an upper bound is known. */
  CRASH,
  /** An earlier leader held them. Only an upper bound is known. */
  FAILOVER,
  /** The response with them may have been lost. Only an upper bound is known. */
  LOST_RESPONSE
}
