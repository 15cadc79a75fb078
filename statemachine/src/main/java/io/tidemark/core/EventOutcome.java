package io.tidemark.core;

/** The result of a successful {@link EventCommand}. */
public sealed interface EventOutcome extends Outcome {

  /** Everybody can read it among the events. */
  record Told() implements EventOutcome {}
}
