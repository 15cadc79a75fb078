package io.tidemark.node.namespace;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Measures the documents just below a line's high-water mark, by sampling the register at growing
 * distances. A measurement ends at an imported document and at values that the mark skipped.
 */
final class LatestDocuments {

  private static final int GROWTH = 16;
  private static final int BISECTIONS_MAX = 6;
  private static final int GAPS_MAX = 256;

  /** The age of a value that ends a measurement. */
  private static final long UNUSABLE = Long.MAX_VALUE;

  private final View view;
  private final LineKey line;
  private final long mark;
  private final long step;
  private final boolean hasSkips;
  private final IssueTimes times;
  private final Map<Long, Long> ages = new HashMap<>();

  /**
   * @param hasSkips whether the line's mark has ever skipped values
   */
  LatestDocuments(
      View view, IssueTimes times, LineKey line, long mark, long step, boolean hasSkips) {
    this.view = view;
    this.line = line;
    this.mark = mark;
    this.step = step;
    this.hasSkips = hasSkips;
    this.times = times;
  }

  /** Returns how many of the last values are younger than this. It may be a little too low. */
  long count(long countMax, long ageMillisMax) {
    long low = 0;
    long high = Math.min(1, countMax);
    while (low < high && ageMillis(high) < ageMillisMax) {
      low = high;
      high = Math.min(high * GROWTH, countMax);
    }
    for (int i = 0; i < BISECTIONS_MAX && high - low > 1; i++) {
      long middle = (low + high) / 2;
      if (ageMillis(middle) < ageMillisMax) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the age of the value at this distance below the mark. */
  long ageMillis(long distance) {
    return ages.computeIfAbsent(distance, _ -> ageOf(mark - distance * step));
  }

  private long ageOf(long value) {
    OptionalLong issued = times.of(value);
    return issued.isEmpty() || (hasSkips && mayHaveSkippedSince(value))
        ? UNUSABLE
        : view.cluster().replicatedTimeMillis() - issued.getAsLong();
  }

  private boolean mayHaveSkippedSince(long value) {
    List<GapRecord> gaps = new ArrayList<>();
    view.table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, value),
            key -> key.line().equals(line),
            (_, gap) -> gaps.add(gap) && !gap.cause().isSkip() && gaps.size() < GAPS_MAX);
    return gaps.size() == GAPS_MAX || (!gaps.isEmpty() && gaps.getLast().cause().isSkip());
  }
}
