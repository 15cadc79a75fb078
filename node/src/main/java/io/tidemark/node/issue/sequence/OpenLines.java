package io.tidemark.node.issue.sequence;

import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lines of a sequence that are in use: that of the current period and, shortly before it
 * begins, that of the next.
 *
 * <ol>
 *   <li>When a period ends, its holdings are dropped, so its label is no longer printed.
 *   <li>The next period's line is filled in advance, so that no request waits at midnight. It is
 *       not issued from until its period begins.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class OpenLines {

  /** How long before a period begins its first range is reserved. */
  static final long PREPARE_MILLIS = 20_000;

  private final PeriodCalendar calendar;
  private final LongSupplier millis;
  private final Function<PeriodSpan, OpenLine> opening;
  private final Object lock = new Object();
  private volatile @Nullable OpenLine current;
  private volatile @Nullable OpenLine next;
  private boolean dropped;

  OpenLines(PeriodCalendar calendar, LongSupplier millis, Function<PeriodSpan, OpenLine> opening) {
    this.calendar = calendar;
    this.millis = millis;
    this.opening = opening;
  }

  /** Returns the line to issue from now. */
  OpenLine current() {
    OpenLine line = current;
    if (line != null && line.period() == null) {
      return line;
    }
    long now = millis.getAsLong();
    return line != null && now < line.span().window().endMillis() ? line : turnTo(now);
  }

  /** Returns the next period's line if that period begins soon, or else null. */
  @Nullable OpenLine soon() {
    OpenLine line = current();
    if (line.period() == null
        || line.span().window().endMillis() - millis.getAsLong() > PREPARE_MILLIS) {
      return null;
    }
    OpenLine ready = next;
    return ready != null ? ready : prepare(line);
  }

  /** Returns how many values are held for the current and the next period. */
  long remaining() {
    OpenLine line = current;
    OpenLine ready = next;
    return (line == null ? 0 : line.pool().remaining())
        + (ready == null ? 0 : ready.pool().remaining());
  }

  /** Drops all ranges, including any that are added later. */
  void drop() {
    OpenLine line;
    OpenLine ready;
    synchronized (lock) {
      dropped = true;
      line = current;
      ready = next;
    }
    drop(line);
    drop(ready);
  }

  private OpenLine turnTo(long now) {
    OpenLine over;
    OpenLine turned;
    synchronized (lock) {
      over = current;
      if (over != null && now < over.span().window().endMillis()) {
        return over; // Another thread was faster.
      }
      OpenLine ready = next;
      next = null;
      if (ready != null && ready.span().contains(now)) {
        turned = ready;
        ready = null;
      } else {
        turned = open(calendar.at(now));
      }
      current = turned;
      drop(ready);
    }
    drop(over);
    return turned;
  }

  private @Nullable OpenLine prepare(OpenLine line) {
    synchronized (lock) {
      if (next == null && current == line) {
        next = open(calendar.after(line.span()));
      }
      return next;
    }
  }

  private OpenLine open(PeriodSpan span) {
    OpenLine line = opening.apply(span);
    if (dropped) {
      line.pool().drop();
    }
    return line;
  }

  private static void drop(@Nullable OpenLine line) {
    if (line != null) {
      line.pool().drop();
    }
  }
}
