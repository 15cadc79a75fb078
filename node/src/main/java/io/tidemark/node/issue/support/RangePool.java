package io.tidemark.node.issue.support;

import io.tidemark.core.value.IdRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The ranges that a sequence is issued from: one active range and a queue behind it.
 *
 * <ol>
 *   <li>A request gets all its values or none, so a failed request burns nothing.
 *   <li>Values increase, because ranges are used in the order in which they were added.
 *   <li>Only the active range is accessed without the lock.
 *   <li>A dropped range is poisoned, then reported with the number of values taken. After {@link
 *       #drop} has returned, nothing is taken.
 * </ol>
 */
public final class RangePool {

  /** Consecutive values of a range. */
  public record Block(IdRange range, long offset, int count) {}

  private final ObjLongConsumer<RangeHolding> ended;
  private final Object lock = new Object();
  private final ArrayDeque<RangeHolding> queue = new ArrayDeque<>();
  private volatile @Nullable RangeHolding current;

  private volatile boolean dropped;

  /**
   * Creates an empty pool.
   *
   * @param ended called, outside the lock, with every range that is dropped with values left, and
   *     the number of values taken from it
   */
  public RangePool(ObjLongConsumer<RangeHolding> ended) {
    this.ended = ended;
  }

  /**
   * Takes values in ascending order.
   *
   * @return null if fewer are held
   */
  public @Nullable List<Block> take(int count) {
    RangeHolding holding = current;
    if (holding != null) {
      long offset = holding.take(count);
      if (offset >= 0) {
        return List.of(new Block(holding.range(), offset, count));
      }
    }
    synchronized (lock) {
      advance();
      return takeAcross(count);
    }
  }

  /** Enqueues a range. If the pool was dropped, the range is dropped immediately. */
  public void add(RangeHolding holding) {
    synchronized (lock) {
      if (!dropped) {
        if (current == null) {
          current = holding;
        } else {
          queue.add(holding);
        }
        return;
      }
    }
    end(holding);
  }

  /** Drops all ranges, including any that are added later. */
  public void drop() {
    List<RangeHolding> over;
    synchronized (lock) {
      dropped = true;
      over = new ArrayList<>(queue);
      RangeHolding holding = current;
      if (holding != null) {
        over.addFirst(holding);
      }
      current = null;
      queue.clear();
    }
    over.forEach(this::end);
  }

  /** Returns how many values could be taken now. */
  public long remaining() {
    synchronized (lock) {
      RangeHolding holding = current;
      long remaining = holding == null ? 0 : holding.remaining();
      for (RangeHolding behind : queue) {
        remaining += behind.remaining();
      }
      return remaining;
    }
  }

  /** Returns whether the active range by itself has more than this many values left. */
  public boolean isPlenty(long values) {
    RangeHolding holding = current;
    return holding != null && holding.remaining() > values;
  }

  /** Advances past ranges that are used up. */
  private void advance() {
    RangeHolding holding = current;
    while (holding != null && holding.remaining() == 0) {
      holding = queue.poll();
    }
    current = holding;
  }

  /** Takes the rest of the active range plus what is needed from the queue, or nothing. */
  private @Nullable List<Block> takeAcross(int count) {
    long queued = 0;
    for (RangeHolding behind : queue) {
      queued += behind.remaining();
    }
    RangeHolding holding = current;
    List<Block> blocks = new ArrayList<>();
    int missing = count;
    while (holding != null && missing > 0) {
      long left = holding.remaining();
      if (left + queued < missing) {
        return null; // Only possible before the first block, because the lock guards the queue.
      }
      int here = (int) Math.min(left, missing);
      if (here > 0) {
        long offset = holding.take(here);
        if (offset < 0) {
          continue; // Another thread took from the active range meanwhile; check again.
        }
        blocks.add(new Block(holding.range(), offset, here));
        missing -= here;
      }
      if (missing > 0) {
        holding = queue.poll();
        queued -= holding == null ? 0 : holding.remaining();
      }
    }
    current = holding;
    return missing == 0 ? blocks : null;
  }

  private void end(RangeHolding holding) {
    long taken = holding.poison();
    if (taken >= 0 && taken < holding.size()) {
      ended.accept(holding, taken);
    }
  }
}
