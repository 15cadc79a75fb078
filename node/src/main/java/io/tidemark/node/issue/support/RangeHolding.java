package io.tidemark.node.issue.support;

import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A reserved range that this process issues from.
 *
 * <ol>
 *   <li>It is created only from a committed reservation of this process.
 *   <li>Every value is taken at most once.
 *   <li>After {@link #poison} has returned, nothing is taken.
 * </ol>
 */
public final class RangeHolding {

  /** So low that single takes, which each add one, can never raise it to 0. */
  private static final long POISONED = Long.MIN_VALUE / 2;

  private final IdRange range;
  private final long namespaceNumber;
  private final PeriodLabel label;
  private final long size;

  /** How many values were taken. Failed single takes can push it above the size. */
  private final AtomicLong taken = new AtomicLong();

  public RangeHolding(IdRange range, long namespaceNumber, PeriodLabel label) {
    this.range = range;
    this.namespaceNumber = namespaceNumber;
    this.label = label;
    this.size = range.count();
  }

  public IdRange range() {
    return range;
  }

  public long namespaceNumber() {
    return namespaceNumber;
  }

  public PeriodLabel label() {
    return label;
  }

  long size() {
    return size;
  }

  long remaining() {
    long offset = taken.get();
    return offset < 0 ? 0 : Math.max(0, size - offset);
  }

  /**
   * Takes {@code count} consecutive values, or none.
   *
   * @return the offset of the first one, or -1 if fewer are left
   */
  public long take(long count) {
    return count == 1 ? takeOne() : takeMany(count);
  }

  /** Uses one atomic add. An add past the end burns nothing. */
  private long takeOne() {
    long offset = taken.getAndAdd(1);
    return offset < size ? Math.max(-1, offset) : -1;
  }

  private long takeMany(long count) {
    while (true) {
      long offset = taken.get();
      if (offset < 0 || count > size - offset) {
        return -1;
      }
      if (taken.compareAndSet(offset, offset + count)) {
        return offset;
      }
    }
  }

  /**
   * Invalidates the holding.
   *
   * @return how many values were taken from it; -1 if it was already invalid
   */
  long poison() {
    long offset = taken.getAndSet(POISONED);
    return offset < 0 ? -1 : Math.min(size, offset);
  }
}
