package io.tidemark.core.window;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TimeWindow;

/** The result of a successful {@link WindowCommand}. */
public sealed interface WindowOutcome extends Outcome {

  /** The owner may stamp within the window. It starts where the old one ended, or later. */
  record WindowExtended(TimeWindow window) implements WindowOutcome {}

  /** The worker number is the proposer's, within the window. */
  record WorkerClaimed(WorkerKey worker, TimeWindow window) implements WindowOutcome {}

  /** The worker number may be claimed by another. */
  record WorkerReleased() implements WindowOutcome {}
}
