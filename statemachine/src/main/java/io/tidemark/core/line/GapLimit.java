package io.tidemark.core.line;

import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;

/** Applies the {@link HistoryLimits} to gap records. */
public final class GapLimit {

  private GapLimit() {}

  /**
   * Returns the limit of gap records. Those of gapless sequences outlive their transactions, so the
   * limit grows with that of documents too.
   */
  public static long gapsMax(HistoryLimits limits, int featureLevel) {
    return featureLevel < FeatureLevel.HISTORY_LIMITS
        ? GapRecord.TABLE.userRowsMax()
        : limits.documents() + limits.transactions();
  }

  public static boolean hasTooManyGaps(Transition transition) {
    return transition.view().table(GapRecord.TABLE).rows()
        >= gapsMax(transition.limits(), transition.featureLevel());
  }
}
