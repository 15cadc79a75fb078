package io.tidemark.core.window;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TimeWindow;

/** The result of a successful {@link WindowCommand}. */
public sealed interface WindowOutcome extends Outcome {

  /**
   * The owner may use the timestamps in the window. It starts at or after the previous one's end.
   */
  record WindowExtended(TimeWindow window) implements WindowOutcome {}

  /** The proposer holds the worker number for the window. */
  record WorkerClaimed(WorkerKey worker, TimeWindow window) implements WindowOutcome {}

  /** The worker number is free to be claimed. */
  record WorkerReleased() implements WindowOutcome {}
}
