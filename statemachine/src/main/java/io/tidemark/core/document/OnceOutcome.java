package io.tidemark.core.document;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.AnswerRecord;
import java.util.List;

/** What the replicated state decided about an {@link OnceCommand}, if it did not refuse it. */
public sealed interface OnceOutcome extends Outcome {

  /**
   * What became of the command, now or before.
   *
   * @param again whether it was done before
   * @param keptMillis how long that will be remembered
   */
  record Answered(AnswerRecord answer, boolean again, long keptMillis) implements OnceOutcome {}

  /** The IDs will be told again. */
  record IdsKept(List<String> ids) implements OnceOutcome {

    public IdsKept {
      ids = List.copyOf(ids);
    }
  }

  /**
   * The document has this number.
   *
   * @param again whether nothing was changed, because it had it before or its name was erased
   *     before
   */
  record RefBound(long namespaceNumber, RefRecord ref, boolean again) implements OnceOutcome {}
}
