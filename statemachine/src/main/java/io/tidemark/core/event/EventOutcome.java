package io.tidemark.core.event;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link EventCommand}. */
public sealed interface EventOutcome extends Outcome {

  /** The event was recorded. */
  record Recorded() implements EventOutcome {}
}
