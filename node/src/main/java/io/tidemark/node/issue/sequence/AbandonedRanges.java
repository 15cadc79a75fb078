package io.tidemark.node.issue.sequence;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.log.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Bounds the values of {@code range} sequences that a process held when it crashed. */
public final class AbandonedRanges {

  /** How many rows one read takes, roughly. */
  private static final int STEP_ROWS = 5_000;

  private final IncarnationNumber holder;
  private @Nullable NamespaceKey next;
  private int rows;
  private long values;

  private AbandonedRanges(IncarnationNumber holder) {
    this.holder = holder;
  }

  /** Returns an upper bound, as far as the lines still have its ranges on record. Blocks. */
  public static long valuesMax(StateReader state, IncarnationNumber holder) {
    AbandonedRanges ranges = new AbandonedRanges(holder);
    boolean more = true;
    while (more) {
      more = state.read(ranges::step);
    }
    return ranges.values;
  }

  /** Returns whether namespaces are left. */
  private boolean step(View view) {
    NamespaceKey from = next;
    next = null;
    rows = 0;
    BiPredicate<NamespaceKey, NamespaceRecord> visitor =
        (key, namespace) -> {
          if (++rows > STEP_ROWS) {
            next = key;
            return false;
          }
          SequenceRule rule = namespace.rule().sequence();
          if (rule != null && rule.mode() == SequenceMode.RANGE) {
            for (PeriodLabel label : Lines.periods(view, namespace, "")) {
              values += ofLine(view, new LineKey(key.tenant(), namespace.number(), label), rule);
            }
          }
          return true;
        };
    if (from == null) {
      view.table(NamespaceRecord.TABLE).scanAll(visitor);
    } else {
      view.table(NamespaceRecord.TABLE).scan(from, visitor);
    }
    return next != null;
  }

  private long ofLine(View view, LineKey line, SequenceRule rule) {
    List<Long> sizes = new ArrayList<>();
    view.table(RangeRecord.TABLE)
        .scanGroup(
            new RangeKey(line, 0),
            key -> key.line().equals(line),
            (key, range) -> {
              rows++;
              if (range.incarnation().equals(holder)) {
                sizes.add((range.end() - key.first()) / rule.step());
                if (range.sealedEnd() != RangeRecord.OPEN) {
                  sizes.clear(); // Ranges are used in order, so it had none of the earlier ones.
                }
              }
              return true;
            });
    if (sizes.isEmpty()) {
      return 0;
    }
    long mark = Objects.requireNonNull(view.table(LineRecord.TABLE).get(line)).highWaterMark();
    return Math.min(
        sizes.stream().mapToLong(Long::longValue).sum(),
        RangeSizing.heldMax(sizes.getLast(), rule.bounded().remainingFrom(mark)));
  }
}
