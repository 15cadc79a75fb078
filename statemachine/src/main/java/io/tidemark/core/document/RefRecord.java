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
 * @param ref what the caller calls the document; empty once that was erased
 * @param label of the period that the number is of
 * @param period where that period lies in time; {@link TimeWindow#EMPTY} without reset
 * @param boundMillis when it got the number, by replicated time
 * @param epoch of the cluster at that time; printed by some templates
 */
public record RefRecord(
    String ref, PeriodLabel label, TimeWindow period, long value, long boundMillis, long epoch) {

  /** Where these records are stored. */
  public static final TableId<RefKey, RefRecord> TABLE =
      new TableId<>("refs", 22, FeatureLevel.ACCESS, 20_000_000);

  /** The same number, of a document that nobody can name by it. */
  RefRecord withoutName() {
    return new RefRecord("", label, period, value, boundMillis, epoch);
  }

  /** The document that a value is the number of; null if there is none. */
  public static @Nullable RefRecord ofValue(View view, LineKey line, long value) {
    RefOfValue found = view.table(RefOfValue.TABLE).get(new RangeKey(line, value));
    return found == null
        ? null
        : view.table(TABLE)
            .get(new RefKey(line.tenant(), line.namespaceNumber(), found.document()));
  }
}
