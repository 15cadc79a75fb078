package io.tidemark.core.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds and explains the spans of values that a high-water mark has skipped. */
public final class SkippedSpans {

  /** Bounds the work of one command. */
  private static final int SPANS_MAX = 1_000;

  private SkippedSpans() {}

  /** Returns the skipped span that contains the value, or null. */
  public static Map.@Nullable Entry<RangeKey, GapRecord> containing(
      View view, LineKey line, long value) {
    ReadableTable<RangeKey, GapRecord> gaps = view.table(GapRecord.TABLE);
    List<Map.Entry<RangeKey, GapRecord>> last = new ArrayList<>(1);
    GapRecord exact = gaps.get(new RangeKey(line, value));
    if (exact != null) {
      last.add(Map.entry(new RangeKey(line, value), exact));
    }
    // Tables are scanned forward only, so search ever further back for the nearest gap.
    for (long from = value; last.isEmpty() && from > 0; ) {
      from = Math.max(0, from - Math.max(1, value - from));
      gaps.scanGroup(
          new RangeKey(line, from),
          key -> key.line().equals(line) && key.first() <= value,
          (key, gap) -> {
            last.clear();
            return last.add(Map.entry(key, gap));
          });
    }
    return last.stream()
        .filter(gap -> value < gap.getValue().end() && gap.getValue().cause().isSkip())
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a gap has any of the values from {@code first} to the exclusive end. */
  static boolean overlaps(View view, LineKey line, long first, long end) {
    boolean[] found = new boolean[1];
    view.table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, first),
            key -> key.line().equals(line) && key.first() < end,
            (_, _) -> {
              found[0] = true;
              return false;
            });
    return found[0] || containing(view, line, first) != null;
  }

  /**
   * Gives skipped values a reason. They keep their cause, so they can still be imported. Returns a
   * rejection, or null.
   */
  public static @Nullable Rejected explain(
      Transition transition, LineKey line, IdRange values, String reason, String by) {
    long from = values.first();
    for (int spans = 0; from < values.end(); spans++) {
      if (spans == SPANS_MAX) {
        return Rejected.of(
            RejectionReason.BAD_COMMAND,
            "the numbers lie in more than %d gaps; explain fewer at once".formatted(SPANS_MAX));
      }
      Map.Entry<RangeKey, GapRecord> span = containing(transition.view(), line, from);
      if (span == null) {
        return notSkipped(from);
      }
      GapRecord gap = span.getValue();
      long end = Math.min(gap.end(), values.end());
      if (!gap.reason().equals(reason)) {
        if (hasOriginalReason(gap)) {
          return Rejected.of(
              RejectionReason.NOT_A_GAP,
              "number %d was skipped with a reason, which can't be replaced".formatted(from));
        }
        LineRules.passOver(transition, line, span.getKey().first(), gap.withEnd(from));
        LineRules.passOver(
            transition,
            line,
            from,
            new GapRecord(
                end,
                gap.cause(),
                reason,
                transition.replicatedTimeMillis(),
                by,
                "",
                gap.details()));
        LineRules.passOver(transition, line, end, gap);
      }
      from = end;
    }
    return null;
  }

  /** Returns the first gap between two values, inclusive, that has another reason, or null. */
  public static @Nullable GapRecord withOtherReason(
      View view, LineKey line, long first, long last, String reason) {
    long from = first;
    for (int spans = 0; from <= last && spans < SPANS_MAX; spans++) {
      Map.Entry<RangeKey, GapRecord> span = containing(view, line, from);
      if (span == null) {
        return null;
      }
      GapRecord gap = span.getValue();
      if (!gap.reason().isEmpty() && !gap.reason().equals(reason)) {
        return gap;
      }
      from = gap.end();
    }
    return null;
  }

  /** Imports and restores give no reason, so theirs is an explanation, which can be corrected. */
  private static boolean hasOriginalReason(GapRecord gap) {
    return !gap.reason().isEmpty()
        && (gap.cause() == GapRecord.Cause.RAISED || gap.cause() == GapRecord.Cause.EXTERNAL);
  }

  public static Rejected notSkipped(long value) {
    return Rejected.of(
        RejectionReason.NOT_A_GAP,
        "number %d was not skipped: it was issued, or is still to come; give the first and last ID of a gap in the gap report"
            .formatted(value));
  }
}
