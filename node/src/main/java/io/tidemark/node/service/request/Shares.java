package io.tidemark.node.service.request;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/**
 * A capacity of which no single holder can take all. Thread-safe.
 *
 * <p>A holder gets more only while it has less than eight times what is free. So a sole holder can
 * use eight ninths, and holders that compete converge on equal shares as they release and acquire.
 */
public final class Shares {
  private static final long HELD_PER_FREE_MAX = 8;

  private final int capacity;
  private final int shareMax;
  private final BargingLock lock = new BargingLock();
  private final Condition unused = lock.newCondition();
  private final Map<Object, Integer> held = new HashMap<>();
  private int used;

  public Shares(int capacity) {
    this(capacity, capacity);
  }

  /** Creates a capacity of which a holder never gets more than {@code shareMax}. */
  public Shares(int capacity, int shareMax) {
    this.capacity = capacity;
    this.shareMax = shareMax;
  }

  /** Returns whether a holder may get more. This is the node's only rule for a share. */
  public static boolean allows(long held, long free) {
    return held < HELD_PER_FREE_MAX * free;
  }

  /** Takes an amount if both the capacity and the holder's share allow it. */
  public boolean tryAcquire(Object holder, int amount) {
    try (var _ = lock.hold()) {
      if (amount == 0) {
        return true;
      }
      int free = capacity - used;
      int own = held.getOrDefault(holder, 0);
      if (amount > Math.min(free, shareMax - own) || !allows(own, free)) {
        return false;
      }
      held.put(holder, own + amount);
      used += amount;
      return true;
    }
  }

  /** Returns an amount that the holder has acquired. */
  public void release(Object holder, int amount) {
    try (var _ = lock.hold()) {
      held.computeIfPresent(holder, (_, own) -> own == amount ? null : own - amount);
      used -= amount;
      if (used == 0) {
        unused.signalAll();
      }
    }
  }

  /** Waits until everything is released, and returns false on timeout. */
  public boolean awaitUnused(long millis) throws InterruptedException {
    try (var _ = lock.hold()) {
      long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      while (used > 0 && endNanos - System.nanoTime() > 0) {
        unused.awaitNanos(endNanos - System.nanoTime());
      }
      return used == 0;
    }
  }

  /**
   * Returns how many places are left for requests that could also run one after another. They get
   * only the first quarter of the pool, so that they cause no refusal.
   */
  public int spare() {
    return Math.max(0, capacity() / 4 - used());
  }

  public int used() {
    try (var _ = lock.hold()) {
      return used;
    }
  }

  public int capacity() {
    return capacity;
  }
}
