package io.tidemark.core.event;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The latest leader that the audit log knows of.
 *
 * @param epoch the cluster's epoch, because terms start over after a restore
 */
public record LeaderRecord(long epoch, long term, NodeName node) {

  /** Where this record is stored. */
  public static final TableId<OneRow, LeaderRecord> TABLE =
      new TableId<>("leader", 84, FeatureLevel.LEADER_EVENTS, 1);

  /** Returns null if no leader was recorded in this epoch. */
  public static @Nullable LeaderRecord of(View view) {
    LeaderRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored != null && stored.epoch == view.cluster().epoch() ? stored : null;
  }

  /** Returns the recorded term, or 0. */
  public static long termOf(View view) {
    LeaderRecord recorded = of(view);
    return recorded == null ? 0 : recorded.term;
  }
}
