package io.tidemark.core.limit;

import io.tidemark.core.command.Command;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.value.FeatureLevel;

/** Commands for the limits of the history. */
public sealed interface LimitCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.HISTORY_LIMITS;
  }

  /** Changes the {@link HistoryLimits}. A limit given as {@link #UNCHANGED} keeps its value. */
  record SetLimits(long documents, long transactions, long idempotencyRecords)
      implements LimitCommand {

    public static final long UNCHANGED = 0;
  }
}
