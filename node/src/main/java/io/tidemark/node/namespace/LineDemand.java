package io.tidemark.node.namespace;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeHistory;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.state.View;
import java.time.Instant;
import java.util.Optional;

/**
 * The demand for a line's values, estimated from its recorded ranges. The oldest range only marks
 * the start of the measurement, and values that a node burned don't count.
 */
final class LineDemand {

  /** The period over which the current rate is averaged. */
  private static final long RECENT_MILLIS = 300_000;

  /** The first ranges of a line follow each other too quickly to show a rate. */
  private static final long YOUNG_MILLIS = 10_000;

  /** Forecasts beyond a thousand years are meaningless. */
  private static final double FORECAST_MILLIS_MAX = 1_000 * 365.25 * 24 * 3_600_000;

  private final long nowMillis;
  private int ranges;
  private long passedMillis;
  private long taken;
  private long takenRecently;

  LineDemand(View view, LineKey line, long step) {
    nowMillis = view.cluster().replicatedTimeMillis();
    view.table(RangeRecord.TABLE)
        .scanGroup(
            new RangeKey(line, 0),
            key -> key.line().equals(line),
            (key, range) -> {
              long end = range.sealedEnd() == RangeRecord.OPEN ? range.end() : range.sealedEnd();
              add((end - key.first()) / step, nowMillis - range.reservedMillis());
              return true;
            });
  }

  private void add(long values, long ageMillis) {
    if (ranges++ == 0) {
      passedMillis = ageMillis;
    } else {
      taken += values;
      takenRecently += ageMillis < RECENT_MILLIS ? values : 0;
    }
  }

  /** Returns the values reserved per second in the last minutes. */
  double perSecond() {
    long shortest = ranges < RangeHistory.RANGES_KEPT_MAX ? YOUNG_MILLIS : 1;
    return takenRecently * 1e3 / Math.clamp(passedMillis, shortest, RECENT_MILLIS);
  }

  /**
   * Forecasts when the line runs out, at the rate since its oldest recorded range. Returns empty if
   * there are fewer than two ranges to compute a rate from.
   */
  Optional<Instant> exhausted(long left) {
    double millis =
        taken <= 0 || passedMillis <= 0 ? Double.MAX_VALUE : (double) left * passedMillis / taken;
    return millis > FORECAST_MILLIS_MAX
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(nowMillis + (long) millis));
  }
}
