package io.tidemark.core.document;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.AnswerRecord;
import java.util.List;

/** The result of a successful {@link OnceCommand}. */
public sealed interface OnceOutcome extends Outcome {

  /**
   * The outcome of the wrapped command.
   *
   * @param again whether it is replayed from an earlier execution
   * @param keptMillis how much longer the record is kept
   */
  record Answered(AnswerRecord answer, boolean again, long keptMillis) implements OnceOutcome {}

  /** The IDs were stored for retries. */
  record IdsKept(List<String> ids) implements OnceOutcome {

    public IdsKept {
      ids = List.copyOf(ids);
    }
  }

  /**
   * The document's number.
   *
   * @param again whether nothing changed, because the ref was already bound or already erased
   */
  record RefBound(long namespaceNumber, RefRecord ref, boolean again) implements OnceOutcome {}
}
