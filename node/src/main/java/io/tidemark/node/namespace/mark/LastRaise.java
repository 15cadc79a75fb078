package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the latest raise of a sequence without periods or series. */
final class LastRaise {

  private LastRaise() {}

  /** Returns the last gap below a mark if a raise left it, or else null. Seeks at most 63 times. */
  static @Nullable GapRecord below(View view, NamespaceRecord namespace, long mark) {
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
    LineRecord line = view.table(LineRecord.TABLE).get(key);
    long low = namespace.sequenceAt(namespace.templateVersion()).start();
    if (line == null || line.highWaterMark() - line.reservedTotal() == low) {
      return null; // Most lines have skipped nothing, and need no search.
    }
    // Tables are scanned forward only, so bisect.
    GapRecord last = null;
    for (long high = mark; low < high; ) {
      long middle = low + (high - low) / 2;
      GapRecord gap = firstGap(view, key, middle, high);
      if (gap == null) {
        high = middle;
      } else {
        last = gap;
        low = gap.end();
      }
    }
    return last != null && last.cause() == GapRecord.Cause.RAISED ? last : null;
  }

  private static @Nullable GapRecord firstGap(View view, LineKey line, long from, long end) {
    List<GapRecord> found = new ArrayList<>(1);
    view.table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, from),
            key -> key.line().equals(line) && key.first() < end,
            (_, gap) -> {
              found.add(gap);
              return false;
            });
    return found.isEmpty() ? null : found.getFirst();
  }
}
