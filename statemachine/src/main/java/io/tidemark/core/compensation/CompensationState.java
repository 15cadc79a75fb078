package io.tidemark.core.compensation;

/** The state of a {@link CompensationRecord compensation}. */
public enum CompensationState {
  /** The transaction is undecided, or later steps must be undone first. */
  WAITING,
  /** The call is retried until it succeeds or runs out of attempts. */
  PENDING,
  /** The receiver confirmed the call. */
  DONE,
  /** The call ran out of attempts. Earlier steps wait until an operator retries or dismisses it. */
  DEAD,
  /** An operator marked it as unnecessary. */
  DISMISSED;

  /** Returns whether this state is final. */
  public boolean isOver() {
    return this == DONE || this == DISMISSED;
  }
}
