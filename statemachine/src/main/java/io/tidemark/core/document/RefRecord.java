package io.tidemark.core.document;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import org.jspecify.annotations.Nullable;

/**
 * The number of a document.
 *
 * @param ref the caller's name for the document; empty after erasure
 * @param label the period of the number
 * @param period the start and end of that period; {@link TimeWindow#EMPTY} without reset
 * @param boundMillis the replicated time at which the number was assigned
 * @param epoch the cluster's epoch at that time; some templates print it
 */
public record RefRecord(
    String ref, PeriodLabel label, TimeWindow period, long value, long boundMillis, long epoch) {

  /** Where these records are stored. */
  public static final TableId<RefKey, RefRecord> TABLE =
      new TableId<>("refs", 22, FeatureLevel.ACCESS, 20_000_000);

  /** Returns a copy with the ref erased. */
  RefRecord withoutName() {
    return new RefRecord("", label, period, value, boundMillis, epoch);
  }

  /** Returns the document that has this number, or null. */
  public static @Nullable RefRecord ofValue(View view, LineKey line, long value) {
    RefOfValue found = view.table(RefOfValue.TABLE).get(new RangeKey(line, value));
    return found == null
        ? null
        : view.table(TABLE)
            .get(new RefKey(line.tenant(), line.namespaceNumber(), found.document()));
  }
}
