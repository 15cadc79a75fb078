package io.tidemark.core.transaction;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link TransactionCommand}. */
public sealed interface TransactionOutcome extends Outcome {

  /**
   * The current state of the transaction.
   *
   * @param replayed whether the command changed nothing, except for marking the attempt as shared
   */
  record TransactionStored(TransactionRecord transaction, boolean replayed)
      implements TransactionOutcome {}
}
