package io.tidemark.node.issue.sequence;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.RangeHolding;
import io.tidemark.node.issue.support.RangePool;
import io.tidemark.period.Period;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** This process's holdings in one period's line, and what it knows about the line's capacity. */
final class OpenLine {

  private final PeriodLabel label;
  private final RangePool pool;
  private volatile PeriodSpan span;

  /** A lower bound of the line's high-water mark. */
  private volatile long knownMark;

  /** An upper bound of the number of values left in the line. */
  private volatile long leftMax = Long.MAX_VALUE;

  private volatile boolean refused;

  OpenLine(PeriodSpan span, long start, ObjLongConsumer<RangeHolding> ended) {
    this.span = span;
    this.label = span.label();
    this.knownMark = start;
    this.pool = new RangePool(ended);
  }

  PeriodLabel label() {
    return label;
  }

  @Nullable Period period() {
    return span.period();
  }

  PeriodSpan span() {
    return span;
  }

  RangePool pool() {
    return pool;
  }

  /** Records that no value below the mark can be reserved any more. */
  void usedUpTo(long mark) {
    knownMark = Math.max(knownMark, mark);
  }

  /** Records that the line can't be opened before its period begins. */
  void refused() {
    refused = true;
  }

  /** Returns whether an advance reservation was rejected. */
  boolean isRefused() {
    return refused;
  }

  /** Records that fewer than {@code count} values are left. That number never grows. */
  void hasFewerThan(long count) {
    leftMax = Math.min(leftMax, count - 1);
  }

  /**
   * Returns an upper bound of the values that can still be reserved.
   *
   * @param mark the line's high-water mark, as far as the caller knows
   */
  long left(SequenceRule rule, long mark) {
    return Math.min(leftMax, rule.remainingFrom(Math.max(knownMark, mark)));
  }

  /** Adopts the period's bounds from the replicated state, overriding this node's calendar. */
  void granted(TimeWindow window) {
    if (span.period() != null) {
      span = new PeriodSpan(span.period(), window);
    }
  }
}
