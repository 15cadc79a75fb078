package io.tidemark.core.limit;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.HistoryLimits;

/** Outcomes of a {@link LimitCommand}. */
public sealed interface LimitOutcome extends Outcome {

  /** These limits are now in effect. */
  record LimitsSet(HistoryLimits limits) implements LimitOutcome {}
}
