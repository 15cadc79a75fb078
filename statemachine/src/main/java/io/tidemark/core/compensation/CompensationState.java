package io.tidemark.core.compensation;

/** How a {@link CompensationRecord compensation} stands. */
public enum CompensationState {
  /** Its transaction is undecided, or later steps have to be undone first. */
  WAITING,
  /** It is its turn: it is being called, until it is done or has failed too often. */
  PENDING,
  /** The receiver has said that it is done. */
  DONE,
  /** It has failed too often. Those of the steps before wait until a person decides. */
  DEAD,
  /** A person has said that nobody needs it. */
  DISMISSED;

  /** Whether nothing will come of it any more. */
  public boolean isOver() {
    return this == DONE || this == DISMISSED;
  }
}
