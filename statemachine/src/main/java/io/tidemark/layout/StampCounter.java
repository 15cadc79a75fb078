package io.tidemark.layout;

import static io.tidemark.layout.IdBits.mask;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Allocates unique, increasing stamps (tick, counter) for one owner of a time window. A tick is a
 * millisecond for {@code uuid7} and {@code ulid}, and the layout's time unit for {@code snowflake}.
 *
 * <p>A stamp is one {@code long}: {@code (tick - origin) << counterBits | counter}. A counter
 * overflow therefore carries into the next tick: a block of {@code count} stamps that begins at
 * {@code first} is exactly {@code first, first + 1, ...}, however many ticks it spans. {@link
 * #tickOf} and {@link #counterOf} extract the fields.
 *
 * <p>These invariants hold for any number of threads, and any clocks, floors and ends that they
 * pass:
 *
 * <ol>
 *   <li>No two blocks of one counter share a stamp.
 *   <li>A block lies entirely above every block allocated before it.
 *   <li>Every stamp of a block has {@code floor <= tick < end}, and no tick before the origin.
 *   <li>A block starts at max(last stamp, floor, clock). If the clock steps back, the counter
 *       continues in logical time.
 *   <li>The last stamp only increases; a failed allocation leaves it unchanged.
 *   <li>After {@link #poison} has returned, no call allocates a stamp.
 * </ol>
 *
 * <p>The only state is the last stamp, updated lock-free with one compare-and-set per block. An
 * incarnation (or a worker number) must use one counter for all its windows. To reduce contention,
 * a generator may give each thread a narrower counter and put the stripe number into the low bits
 * of the layout's counter. Stamps then increase per stripe instead of per node.
 */
public final class StampCounter {

  /** Returned instead of a stamp: the block would need a tick at or after the window's end. */
  public static final long WINDOW_EXHAUSTED = -1;

  /** Returned instead of a stamp: {@link #poison} was called. */
  public static final long POISONED = -2;

  /** The widest counter that leaves 39 bits of ticks. */
  public static final int COUNTER_BITS_MAX = 24;

  private static final long NOTHING_STAMPED = -1;

  private final int counterBits;
  private final long originTick;
  private final long horizonTick;
  private final AtomicLong last = new AtomicLong(NOTHING_STAMPED);

  /**
   * Creates an unused counter.
   *
   * @param counterBits width of the counter within a tick, 1 to {@value #COUNTER_BITS_MAX}
   * @param originTick the first tick that may ever be stamped, 0 to 2^48 - 1. The counter reaches
   *     2^(63 - counterBits) - 1 ticks from here: 69 years of milliseconds at 22 bits
   * @throws IllegalArgumentException if an argument is out of bounds
   */
  public StampCounter(int counterBits, long originTick) {
    if (counterBits < 1 || counterBits > COUNTER_BITS_MAX) {
      throw new IllegalArgumentException(
          "counterBits " + counterBits + " is not between 1 and " + COUNTER_BITS_MAX);
    }
    this.counterBits = counterBits;
    this.originTick = IdBits.checkFits("origin tick", originTick, IdBits.MILLIS_BITS);
    this.horizonTick = originTick + mask(Long.SIZE - 1 - counterBits);
  }

  /**
   * Allocates a block of consecutive stamps.
   *
   * @param nowTick the current clock reading; any number
   * @param floorTick the first tick of the window; any number
   * @param endTickExclusive the end of the window; any number
   * @param count the number of stamps, at least 1
   * @param randomStart the initial counter value if the block starts a new tick; any number. It is
   *     masked to one bit less than the counter's width, so that half of the counter stays free.
   *     Pass 0 to start every tick at 0
   * @return the first stamp, 0 or more; or the negative {@link #WINDOW_EXHAUSTED} or {@link
   *     #POISONED}, in which case nothing was allocated
   * @throws IllegalArgumentException if the count is not positive
   */
  public long next(
      long nowTick, long floorTick, long endTickExclusive, int count, long randomStart) {
    return allocate(
        nowTick, floorTick, endTickExclusive, count, randomStart & mask(counterBits - 1));
  }

  /**
   * Like {@link #next}, for a counter that forms the low bits of an ID. A block that starts a new
   * tick begins at any value from which it spans no more ticks than from 0. It therefore fits
   * wherever it would fit from 0, and later blocks are moved ahead by less than one tick.
   *
   * @param random 64 random bits; 0 starts every tick at 0
   */
  public long nextSpread(
      long nowTick, long floorTick, long endTickExclusive, int count, long random) {
    long spareInLastTick = -count & mask(counterBits);
    long start = Math.unsignedMultiplyHigh(random, spareInLastTick + 1);
    return allocate(nowTick, floorTick, endTickExclusive, count, start);
  }

  private long allocate(
      long nowTick, long floorTick, long endTickExclusive, int count, long start) {
    if (count < 1) {
      throw new IllegalArgumentException("count " + count + " is not positive");
    }
    long tick = Math.max(Math.max(nowTick, floorTick), originTick);
    long end = Math.min(endTickExclusive, horizonTick);
    while (true) {
      long seen = last.get();
      if (seen == POISONED) {
        return POISONED;
      }
      if (tick >= end) {
        return WINDOW_EXHAUSTED;
      }
      boolean startsTick = tick - originTick > (seen >> counterBits);
      long first = startsTick ? ((tick - originTick) << counterBits) | start : seen + 1;
      if (count > ((end - originTick) << counterBits) - first) {
        return WINDOW_EXHAUSTED;
      }
      if (last.compareAndSet(seen, first + count - 1)) {
        return first;
      }
    }
  }

  /**
   * Disables this counter permanently. Blocks allocated earlier remain valid.
   *
   * @return the last stamp allocated; negative if there was none or the counter was already
   *     disabled
   */
  public long poison() {
    return last.getAndSet(POISONED);
  }

  /** Returns the tick of a stamp from this counter. */
  public long tickOf(long stamp) {
    return originTick + (stamp >>> counterBits);
  }

  /** Returns the position within its tick of a stamp from this counter. */
  public int counterOf(long stamp) {
    return (int) (stamp & mask(counterBits));
  }
}
