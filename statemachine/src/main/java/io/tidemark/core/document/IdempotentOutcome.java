package io.tidemark.core.document;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.IdempotencyRecord;
import java.util.List;

/** The result of a successful {@link IdempotentCommand}. */
public sealed interface IdempotentOutcome extends Outcome {

  /**
   * The outcome of the wrapped command.
   *
   * @param replayed whether it is replayed from an earlier execution
   * @param keptMillis how much longer the record is kept
   */
  record Executed(IdempotencyRecord stored, boolean replayed, long keptMillis)
      implements IdempotentOutcome {}

  /** The IDs were stored for retries. */
  record IdsKept(List<String> ids) implements IdempotentOutcome {

    public IdsKept {
      ids = List.copyOf(ids);
    }
  }

  /**
   * The document's number.
   *
   * @param replayed whether nothing changed, because the ref was already bound, cancelled or erased
   */
  record RefBound(long namespaceNumber, RefRecord ref, boolean replayed)
      implements IdempotentOutcome {}
}
