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

  /**
   * Changes the {@link HistoryLimits}. A limit given as {@link #UNCHANGED} keeps its value.
   *
   * @param secondSpellings whether to allow second spellings of Redis keys from now on
   */
  record SetLimits(
      long documents, long transactions, long idempotencyRecords, boolean secondSpellings)
      implements LimitCommand {

    public static final long UNCHANGED = 0;

    /** Creates a command that changes only the history's limits. */
    public SetLimits(long documents, long transactions, long idempotencyRecords) {
      this(documents, transactions, idempotencyRecords, false);
    }

    @Override
    public int featureLevel() {
      return secondSpellings ? FeatureLevel.KEY_SPELLINGS : FeatureLevel.HISTORY_LIMITS;
    }
  }
}
