package io.tidemark.node.issue.sequence;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a node's busy counters from millions of quiet ones, in a fixed amount of memory.
 *
 * <ol>
 *   <li>A counter is busy only after three seconds at over 100 requests a second. Requests are
 *       counted for each counter exactly, so a quiet one is never mistaken for a busy one.
 *   <li>A counter can use one of two slots, and keeps it as long as it keeps up that rate.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class BusyCounters {

  /** Where a counter's requests go. */
  public enum State {
    /** Into the log. */
    QUIET,
    /** To the leader, until it has issued what it holds. */
    HELD,
    /** To the leader, which reserves ahead. */
    BUSY
  }

  private static final int SLOT_BITS = 12;

  /** Each request pays for this much time. */
  private static final long REQUEST_NANOS = MILLISECONDS.toNanos(10);

  /** So a busy counter may pause for this long. */
  private static final long PAID_NANOS_MAX = SECONDS.toNanos(1);

  /** How long a slot stays taken unpaid, because requests don't arrive evenly. */
  private static final long GRACE_NANOS = MILLISECONDS.toNanos(50);

  private static final long BUSY_AFTER_NANOS = SECONDS.toNanos(3);
  private static final long HELD_NANOS = SECONDS.toNanos(5);

  private final AtomicReferenceArray<@Nullable Slot> slots =
      new AtomicReferenceArray<>(1 << SLOT_BITS);
  private final IntSupplier featureLevel;
  private final Ticker ticker;
  private volatile boolean direct;

  /**
   * @param sinceNanos when the counter began to pay
   */
  private record Slot(NamespaceKey key, long sinceNanos, long paidUntilNanos, long heldUntilNanos) {

    boolean hasLapsed(long now) {
      return now - paidUntilNanos > GRACE_NANOS;
    }

    boolean isFree(long now) {
      return hasLapsed(now) && now - heldUntilNanos >= 0;
    }

    State state(long now) {
      if (now - sinceNanos >= BUSY_AFTER_NANOS && now - paidUntilNanos < 0) {
        return State.BUSY;
      }
      return now - heldUntilNanos < 0 ? State.HELD : State.QUIET;
    }

    Slot afterRequest(long now) {
      return hasLapsed(now)
          ? new Slot(key, now, now + REQUEST_NANOS, heldUntilNanos)
          : new Slot(
              key,
              sinceNanos,
              now + Math.min(paidUntilNanos - now + REQUEST_NANOS, PAID_NANOS_MAX),
              heldUntilNanos);
    }
  }

  public BusyCounters(IntSupplier featureLevel, Ticker ticker) {
    this.featureLevel = featureLevel;
    this.ticker = ticker;
  }

  /** Returns whether the cluster takes direct increments. Until then, only the leader judges. */
  private boolean isDirect() {
    if (!direct && featureLevel.getAsInt() >= FeatureLevel.DIRECT_INCREMENTS) {
      direct = true;
    }
    return direct;
  }

  /** Returns where a counter's next request goes. */
  public State stateOf(NamespaceKey key) {
    if (!isDirect()) {
      return State.BUSY;
    }
    long now = ticker.nanos();
    Slot slot = slots.get(indexOf(key, now));
    return slot != null && slot.key().equals(key) ? slot.state(now) : State.QUIET;
  }

  /** Counts a request. One that loses a race goes uncounted. */
  public void record(NamespaceKey key) {
    long now = ticker.nanos();
    int index = indexOf(key, now);
    Slot slot = slots.get(index);
    if (slot != null && slot.key().equals(key)) {
      slots.compareAndSet(index, slot, slot.afterRequest(now));
    } else if (slot == null || slot.isFree(now)) {
      slots.compareAndSet(index, slot, new Slot(key, now, now + REQUEST_NANOS, now));
    }
  }

  /** Records that the leader holds a counter's next values, at the expense of any other counter. */
  void heldByLeader(NamespaceKey key) {
    long now = ticker.nanos();
    slots.updateAndGet(
        indexOf(key, now),
        slot ->
            slot != null && slot.key().equals(key)
                ? new Slot(key, slot.sinceNanos(), slot.paidUntilNanos(), now + HELD_NANOS)
                : new Slot(key, now, now, now + HELD_NANOS));
  }

  /** Returns the counter's slot, or else the better of its two. */
  private int indexOf(NamespaceKey key, long now) {
    long hash = key.hashCode() * 0x9E3779B97F4A7C15L;
    int one = (int) (hash >>> (Long.SIZE - SLOT_BITS));
    int two = (int) ((hash << SLOT_BITS) >>> (Long.SIZE - SLOT_BITS));
    Slot first = slots.get(one);
    if (first != null && first.key().equals(key)) {
      return one;
    }
    Slot second = slots.get(two);
    boolean isSecond = second != null && second.key().equals(key);
    return !isSecond && (first == null || first.isFree(now)) ? one : two;
  }
}
