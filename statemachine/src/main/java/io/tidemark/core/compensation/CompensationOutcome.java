package io.tidemark.core.compensation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.NamespaceName;

/**
 * What the replicated state decided about a {@link CompensationCommand}, if it did not refuse it.
 */
public sealed interface CompensationOutcome extends Outcome {

  /**
   * How the compensation stands now.
   *
   * @param again whether it stood so before
   */
  record Stands(CompensationKey key, CompensationRecord compensation, boolean again)
      implements CompensationOutcome {}

  /**
   * Calls may go there.
   *
   * @param created whether nothing had the name before
   */
  record DestinationPut(NamespaceName name, DestinationRecord destination, boolean created)
      implements CompensationOutcome {}

  /** No call is allowed by that name. */
  record DestinationDeleted(NamespaceName name) implements CompensationOutcome {}
}
