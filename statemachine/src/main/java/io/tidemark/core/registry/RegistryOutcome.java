package io.tidemark.core.registry;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link RegistryCommand}. */
public sealed interface RegistryOutcome extends Outcome {

  /** How many rows were new, and how many were already recorded. */
  record Imported(int imported, int unchanged) implements RegistryOutcome {}

  /** The namespace is not held. */
  record Resumed(boolean wasHeld) implements RegistryOutcome {}
}
