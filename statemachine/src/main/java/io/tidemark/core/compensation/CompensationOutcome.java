package io.tidemark.core.compensation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.NamespaceName;

/** The result of a successful {@link CompensationCommand}. */
public sealed interface CompensationOutcome extends Outcome {

  /**
   * The current state of a compensation.
   *
   * @param replayed whether the command changed nothing
   */
  record CompensationStored(CompensationKey key, CompensationRecord compensation, boolean replayed)
      implements CompensationOutcome {}

  /**
   * The destination was stored.
   *
   * @param created whether it is new
   */
  record DestinationPut(NamespaceName name, DestinationRecord destination, boolean created)
      implements CompensationOutcome {}

  /** The destination was deleted. */
  record DestinationDeleted(NamespaceName name) implements CompensationOutcome {}
}
