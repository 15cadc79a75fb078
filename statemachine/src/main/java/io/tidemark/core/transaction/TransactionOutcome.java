package io.tidemark.core.transaction;

import io.tidemark.core.command.Outcome;

/**
 * What the replicated state decided about a {@link TransactionCommand}, if it did not refuse it.
 */
public sealed interface TransactionOutcome extends Outcome {

  /**
   * The transaction stands as asked.
   *
   * @param again whether it did so before
   */
  record Stands(TransactionRecord transaction, boolean again) implements TransactionOutcome {}
}
