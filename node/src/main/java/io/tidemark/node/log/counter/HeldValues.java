package io.tidemark.node.log.counter;

import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.layout.TimestampLayout;
import org.jspecify.annotations.Nullable;

/** The values that a {@link LeaderCounter} holds, from the next one to the last known mark. */
final class HeldValues {

  private long next;

  /** 0 while the mark is unknown. */
  private long end;

  private long step = 1;
  private long namespaceNumber;
  private long generation;
  private boolean mayFollowRaise = true;

  /** The last range that was {@linkplain #release released}. */
  private @Nullable IdRange released;

  /** How many values were dropped since {@link #takeDropped}. */
  private long dropped;

  long count() {
    return (end - next) / step;
  }

  long end() {
    return end;
  }

  /** See {@link CounterValues#mayFollowRaise}. */
  boolean mayFollowRaise() {
    return mayFollowRaise;
  }

  /** Drops the values unless they end at the mark, and returns whether a known mark has moved. */
  boolean observeMark(long mark) {
    boolean moved = mark != end && end != 0;
    if (mark != end) {
      drop();
      next = mark;
      end = mark;
      mayFollowRaise = true;
    }
    return moved;
  }

  void dropUnlessAllowedBy(LineState line) {
    NamespaceRecord open = line.open();
    if (open == null
        || open.number() != namespaceNumber
        || !open.issuesAs(generation)
        || line.hidesRange()) {
      drop();
    }
  }

  void drop() {
    dropped += count();
    next = end;
  }

  /** Returns how many values were dropped since the last call. */
  long takeDropped() {
    long taken = dropped;
    dropped = 0;
    return taken;
  }

  /** Drops the values after a reservation with an unknown outcome. */
  void forget() {
    observeMark(0);
  }

  /** Adds a range that begins at the observed mark. */
  void extend(RangeReserved reserved) {
    end = reserved.range().end();
    step = reserved.range().step();
    namespaceNumber = reserved.namespaceNumber();
    generation = reserved.generation();
  }

  /** Drops the timestamps below a stamp, unless its millisecond has been reached already. */
  void catchUpWith(long stamp) {
    if (TimestampLayout.millis(next) < TimestampLayout.millis(stamp)) {
      next = Math.min(stamp, end);
    }
  }

  /** Removes the next values, of which there must be enough. */
  IdRange take(long count) {
    mayFollowRaise = false;
    return remove(count);
  }

  /** See {@link CounterRequest.Read}. Released values count until the raise has moved the mark. */
  IdRange unissued() {
    return released != null && released.end() == end ? released : new IdRange(next, end, step);
  }

  /** See {@link CounterRequest.Skip}. */
  IdRange skipTo(long to) {
    boolean within = next < to && to <= end;
    mayFollowRaise |= within;
    return remove(within ? Math.ceilDiv(to - next, step) : 0);
  }

  /** See {@link CounterRequest.Release}. */
  IdRange release(long limit) {
    IdRange range = new IdRange(next, end, step);
    if (next < limit && next < end) {
      released = range;
      drop();
    }
    return range;
  }

  private IdRange remove(long count) {
    IdRange range = new IdRange(next, next + count * step, step);
    next = range.end();
    return range;
  }
}
