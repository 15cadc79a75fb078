package io.tidemark.core.register;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link RegisterCommand}. */
public sealed interface RegisterOutcome extends Outcome {

  /** How many rows were new, and how many were already recorded. */
  record Imported(int imported, int unchanged) implements RegisterOutcome {}

  /** The namespace is not held. */
  record Resumed(boolean wasHeld) implements RegisterOutcome {}
}
