package io.tidemark.client;

import io.tidemark.client.Clocks.Moment;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The buffer of prefetched IDs: a linked list of blocks, consumed from the front without locks.
 *
 * <ol>
 *   <li>A thread claims an ID by incrementing its block's counter, so only one thread gets it.
 *   <li>Only one thread at a time appends blocks.
 *   <li>No ID is taken from an expired block, except those that a {@link Burst} covers.
 * </ol>
 */
final class IdBuffer {
  private static final long NEVER = Long.MAX_VALUE;

  private final Clocks clocks;
  private final long ageNanosMax;
  private final Runnable low;
  private final Burst burst;

  private final AtomicReference<Block> first;
  private Block last;

  /** The position at which {@link #low} is called, once. */
  private final AtomicLong lowAt = new AtomicLong(NEVER);

  /** The number of IDs that expired. */
  private final AtomicLong expiredCount = new AtomicLong();

  private final AtomicBoolean expiredMostlyUnused = new AtomicBoolean();

  private static final class Block {
    private final String[] ids;

    /** When the IDs were requested; none of them is older. */
    private final Moment requestedAt;

    /** The number of IDs in all earlier blocks. */
    private final long before;

    /** The number of IDs taken. It also counts attempts on an empty block, and never overflows. */
    private final AtomicLong taken = new AtomicLong();

    private volatile @Nullable Block next;

    Block(String[] ids, Moment requestedAt, long before) {
      this.ids = ids;
      this.requestedAt = requestedAt;
      this.before = before;
    }

    long end() {
      return before + ids.length;
    }
  }

  /**
   * Creates an empty buffer.
   *
   * @param low called on a consumer's thread when it is time to fetch more
   */
  IdBuffer(Clocks clocks, Burst burst, long ageMillisMax, Runnable low) {
    this.clocks = clocks;
    this.burst = burst;
    this.ageNanosMax = TimeUnit.MILLISECONDS.toNanos(ageMillisMax);
    this.low = low;
    this.last = new Block(new String[0], clocks.now(), 0);
    this.first = new AtomicReference<>(last);
  }

  /** Takes an ID that no other caller gets; returns null if the buffer is empty. */
  @Nullable String take() {
    Block block = first.get();
    while (true) {
      String[] ids = block.ids;
      long before = block.before;
      long index = block.taken.getAndIncrement();
      if (index < ids.length && (burst.covers(before + index) || isFresh(block, before + index))) {
        return ids[(int) index];
      }
      Block next = block.next;
      if (next == null) {
        return null;
      }
      first.compareAndSet(block, next);
      block = next;
    }
  }

  /** Returns whether the ID just taken is still fresh, and triggers a refill if few are left. */
  private boolean isFresh(Block block, long position) {
    Moment now = clocks.now();
    if (now.nanosSince(block.requestedAt) > ageNanosMax) {
      int there = block.ids.length;
      long unused = 1 + Math.max(0, there - block.taken.getAndSet(there));
      expiredCount.addAndGet(unused);
      if (2 * unused > there) {
        expiredMostlyUnused.set(true);
      }
      return false;
    }
    if (position >= lowAt.get() && lowAt.getAndSet(NEVER) != NEVER) {
      low.run();
    }
    long sameAge = Math.min(position + Burst.IDS_MAX, block.end());
    burst.recordClockRead(now.nanos(), Math.min(sameAge, lowAt.get()));
    return true;
  }

  /** Adds IDs. Only one thread at a time may call this and the methods below. */
  void append(List<String> ids, Moment requestedAt) {
    Block block = new Block(ids.toArray(String[]::new), requestedAt, last.end());
    last.next = block;
    last = block;
  }

  /** Discards all IDs. */
  void clear() {
    for (Block block = first.get(); block != null; block = block.next) {
      block.taken.set(block.ids.length);
    }
  }

  /** Returns the total number of IDs appended. */
  long appendedCount() {
    return last.end();
  }

  /** Returns the total number of IDs taken or expired. */
  long consumedCount() {
    Block block = first.get();
    return block.before + Math.min(block.taken.get(), block.ids.length);
  }

  long expiredCount() {
    return expiredCount.get();
  }

  /** Returns whether a block has expired mostly unused since the last call. */
  boolean pollExpiredMostlyUnused() {
    return expiredMostlyUnused.getAndSet(false);
  }

  /** Arranges for {@link #low} to be called once this many IDs have been taken or have expired. */
  void refillAt(long gone) {
    lowAt.set(gone);
    burst.end();
  }
}
