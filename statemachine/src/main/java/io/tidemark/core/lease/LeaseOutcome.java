package io.tidemark.core.lease;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TimeWindow;

/** The result of a successful {@link LeaseCommand}. */
public sealed interface LeaseOutcome extends Outcome {

  /**
   * The caller holds the lease.
   *
   * @param renewed whether it already held it
   * @param leftMillis how long the lease is valid, counted from the decision
   */
  record Leased(LeaseRecord lease, boolean renewed, long leftMillis) implements LeaseOutcome {}

  /**
   * The caller no longer holds the lease.
   *
   * @param wasHeld whether the token held it until this command
   */
  record Released(boolean wasHeld) implements LeaseOutcome {}

  /**
   * The generator holds the worker number.
   *
   * @param window the timestamps that it may use, whatever its clock says
   * @param keptWorkers whether the claim named no range, and the pool has one
   */
  record NumberClaimed(int number, TimeWindow window, long token, boolean keptWorkers)
      implements LeaseOutcome {}
}
