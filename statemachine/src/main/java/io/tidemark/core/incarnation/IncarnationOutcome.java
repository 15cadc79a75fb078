package io.tidemark.core.incarnation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.IncarnationNumber;

/** The result of a successful {@link IncarnationCommand}. */
public sealed interface IncarnationOutcome extends Outcome {

  /** The process is the node's current incarnation. */
  record IncarnationRegistered(IncarnationNumber number, long epoch)
      implements IncarnationOutcome {}

  /** The clock was recorded. */
  record ClockReported() implements IncarnationOutcome {}

  /** The feature level before and after the command; equal if it was high enough already. */
  record UpgradeFinished(int from, int to) implements IncarnationOutcome {}
}
