package io.tidemark.core.lease;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TimeWindow;

/** What the replicated state decided about a {@link LeaseCommand}, if it did not refuse it. */
public sealed interface LeaseOutcome extends Outcome {

  /**
   * The lease is the holder's.
   *
   * @param renewed whether it was so before
   * @param leftMillis for how long, from the decision on
   */
  record Leased(LeaseRecord lease, boolean renewed, long leftMillis) implements LeaseOutcome {}

  /**
   * The lease is free, or somebody else's by now.
   *
   * @param wasHeld whether it was held by the token until now
   */
  record Released(boolean wasHeld) implements LeaseOutcome {}

  /**
   * The worker number is the generator's.
   *
   * @param window of times that it may stamp, by whatever clock
   */
  record NumberClaimed(int number, TimeWindow window, long token) implements LeaseOutcome {}
}
