package io.tidemark.node.namespace;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeHistory;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.line.UseSamples;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The demand for a line's values, estimated from its samples, or else its recorded ranges and its
 * latest documents. The oldest of them only marks the start of the measurement. Values that were
 * burned, skipped or imported don't count.
 */
final class LineDemand {

  /** The period over which the current rate is averaged. */
  static final long RECENT_MILLIS = 300_000;

  /** The first values of a line follow each other too quickly to show a rate. */
  private static final long YOUNG_MILLIS = 10_000;

  /** A busy line reserves about this much demand at once. */
  private static final long BUSY_YOUNG_MILLIS = 1_000;

  /** How many numbers a gapless sequence's forecast is based on, unless more are recent. */
  private static final long FORECAST_NUMBERS = 256;

  /** Fewer values than this may be a few tests or a coincidence, and give no forecast. */
  private static final long FORECAST_VALUES_MIN = 10;

  /** Bounds the search for the recent numbers; far more than a line can get in that time. */
  private static final long RECENT_NUMBERS_MAX = 1L << 32;

  /** Forecasts beyond a thousand years are meaningless. */
  private static final double FORECAST_MILLIS_MAX = 1_000 * 365.25 * 24 * 3_600_000;

  private final long nowMillis;
  private long shortestMillis = YOUNG_MILLIS;
  private long passedMillis;
  private long taken;
  private long takenRecently;

  /**
   * @param line null for no demand
   */
  LineDemand(
      View view,
      ImportEvents imports,
      NamespaceRecord namespace,
      SequenceRule rule,
      LineKey key,
      @Nullable LineRecord line) {
    nowMillis = view.cluster().replicatedTimeMillis();
    if (line == null) {
      return;
    }
    if (!line.samples().equals(UseSamples.NONE)) {
      measureSamples(line.samples(), line.reservedTotal());
      return;
    }
    long mark = line.highWaterMark();
    boolean hasSkips = (mark - rule.start()) / rule.step() > line.reservedTotal();
    LatestDocuments documents =
        new LatestDocuments(
            view,
            new IssueTimes(view, imports, namespace, key, rule.step()),
            key,
            mark,
            rule.step(),
            hasSkips);
    if (namespace.isGapless()) {
      measureDocuments(documents, Math.min(line.reservedTotal(), RECENT_NUMBERS_MAX));
      return;
    }
    List<Map.Entry<RangeKey, RangeRecord>> ranges = new ArrayList<>();
    view.table(RangeRecord.TABLE)
        .scanGroup(
            new RangeKey(key, 0),
            each -> each.line().equals(key),
            (each, range) -> ranges.add(Map.entry(each, range)));
    if (!ranges.isEmpty()) {
      measureRanges(ranges, rule.step());
      addRequests(ranges, line, rule.step(), hasSkips, documents);
    }
  }

  private void measureSamples(UseSamples samples, long total) {
    passedMillis = nowMillis - samples.older().millis();
    taken = Math.max(0, total - samples.older().total());
    takenRecently = samples.takenAfter(nowMillis - RECENT_MILLIS, total);
    shortestMillis = taken < FORECAST_NUMBERS ? YOUNG_MILLIS : BUSY_YOUNG_MILLIS;
  }

  private void measureDocuments(LatestDocuments documents, long countMax) {
    takenRecently = documents.count(countMax, RECENT_MILLIS);
    long count =
        Math.max(
            takenRecently, documents.count(Math.min(countMax, FORECAST_NUMBERS), Long.MAX_VALUE));
    if (count > 0) {
      taken = count - 1;
      passedMillis = Math.max(YOUNG_MILLIS, documents.ageMillis(count));
    }
  }

  private void measureRanges(List<Map.Entry<RangeKey, RangeRecord>> ranges, long step) {
    passedMillis = nowMillis - ranges.getFirst().getValue().reservedMillis();
    shortestMillis = ranges.size() < RangeHistory.RANGES_KEPT_MAX ? YOUNG_MILLIS : 1;
    for (Map.Entry<RangeKey, RangeRecord> each : ranges.subList(1, ranges.size())) {
      RangeRecord range = each.getValue();
      long end = range.sealedEnd() == RangeRecord.OPEN ? range.end() : range.sealedEnd();
      long values = (end - each.getKey().first()) / step;
      taken += values;
      takenRecently += isRecent(range) ? values : 0;
    }
  }

  /** Adds the values between and after the ranges, which were reserved for single requests. */
  private void addRequests(
      List<Map.Entry<RangeKey, RangeRecord>> ranges,
      LineRecord line,
      long step,
      boolean hasSkips,
      LatestDocuments documents) {
    long inRanges = 0;
    long outside = 0;
    long outsideRecently = 0;
    long next = line.highWaterMark();
    for (Map.Entry<RangeKey, RangeRecord> each : ranges.reversed()) {
      RangeRecord range = each.getValue();
      outside += (next - range.end()) / step;
      outsideRecently = isRecent(range) ? outside : outsideRecently;
      next = each.getKey().first();
      inRanges += (range.end() - next) / step;
    }
    long requested = Math.min(outside, line.reservedTotal() - inRanges);
    // Once ranges have been dropped, the total no longer tells requests from skipped values.
    if (!hasSkips || ranges.size() < RangeHistory.RANGES_KEPT_MAX) {
      taken += requested;
    }
    long afterRanges = (line.highWaterMark() - ranges.getLast().getValue().end()) / step;
    takenRecently +=
        !hasSkips && outsideRecently > 0
            ? outsideRecently
            : documents.count(
                Math.min(Math.min(afterRanges, requested), RECENT_NUMBERS_MAX), RECENT_MILLIS);
  }

  private boolean isRecent(RangeRecord range) {
    return nowMillis - range.reservedMillis() < RECENT_MILLIS;
  }

  /** Returns the values taken per second in the last minutes. */
  double perSecond() {
    return takenRecently * 1e3 / Math.clamp(passedMillis, shortestMillis, RECENT_MILLIS);
  }

  /**
   * Forecasts when the line runs out, at the rate since the start of the measurement. Returns empty
   * if too few values were taken since.
   */
  Optional<Instant> exhausted(long left) {
    double millis =
        taken < FORECAST_VALUES_MIN || passedMillis <= 0
            ? Double.MAX_VALUE
            : (double) left * passedMillis / taken;
    return millis > FORECAST_MILLIS_MAX
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(nowMillis + (long) millis));
  }
}
