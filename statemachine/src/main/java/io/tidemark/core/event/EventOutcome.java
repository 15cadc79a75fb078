package io.tidemark.core.event;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link EventCommand}. */
public sealed interface EventOutcome extends Outcome {

  /** Everybody can read it among the events. */
  record Told() implements EventOutcome {}
}
