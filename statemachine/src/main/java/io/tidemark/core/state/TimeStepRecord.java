package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;
import java.time.Duration;
import java.time.Instant;

/**
 * How far replicated time may advance in one step, and the step that is being held back.
 *
 * @param heldMillis the time that a majority of the clocks last showed, if it is beyond the limit;
 *     otherwise 0
 * @param restored whether the next step is the first after a restore, which has no limit
 */
public record TimeStepRecord(long limitMillis, long heldMillis, boolean restored) {

  /** Where this record is stored, unless it equals {@link #DEFAULT}. */
  public static final TableId<OneRow, TimeStepRecord> TABLE =
      new TableId<>("time_step", 70, FeatureLevel.TIME_STEP_LIMIT, 1);

  public static final TimeStepRecord DEFAULT =
      new TimeStepRecord(Duration.ofDays(60).toMillis(), 0, false);

  public static TimeStepRecord of(View view) {
    TimeStepRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? DEFAULT : stored;
  }

  /** Lets a restored cluster start however old its backup is. It keeps the limit. */
  public static void restore(Tables tables) {
    if (tables.cluster().featureLevel() >= TABLE.featureLevel()) {
      new TimeStepRecord(of(tables).limitMillis, 0, true).storeIn(tables);
    }
  }

  public boolean isHeld() {
    return heldMillis > 0;
  }

  /** Describes the held step, and how to end it. */
  public String describeHold(long replicatedMillis) {
    return "replicated time is held at %s, because most voters' clocks have jumped to %s; correct them, or if they are right, run: tidemark cluster time accept"
        .formatted(Instant.ofEpochMilli(replicatedMillis), Instant.ofEpochMilli(heldMillis));
  }

  /** Stores the held step; 0 for none. Like the clocks, it is never rolled back. */
  void hold(Tables tables, long millis) {
    if (restored || millis != heldMillis) {
      new TimeStepRecord(limitMillis, millis, false).storeIn(tables);
    }
  }

  private void storeIn(Tables tables) {
    if (equals(DEFAULT)) {
      tables.table(TABLE).delete(OneRow.KEY);
    } else {
      tables.table(TABLE).put(OneRow.KEY, this);
    }
  }
}
