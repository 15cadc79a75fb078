package io.tidemark.core.register;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link RegisterCommand}. */
public sealed interface RegisterOutcome extends Outcome {

  /**
   * What became of the rows. Each counts as imported, unchanged or updated.
   *
   * @param updatable how many rows an update would change further
   */
  record Imported(int imported, int unchanged, int updated, int updatable)
      implements RegisterOutcome {}

  /** The document is cancelled, or the gap explained. If it was already, this is a replay. */
  record Amended(boolean replayed) implements RegisterOutcome {}

  /** The namespace, or those that match a pattern, are not held. */
  record Resumed(boolean wasHeld) implements RegisterOutcome {}
}
