package io.tidemark.node.issue.window;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.layout.IdBits;
import io.tidemark.layout.ObjectIdLayout;
import io.tidemark.layout.StampCounter;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The time line of this incarnation, with two counters: milliseconds for {@code uuid7}, {@code
 * ulid}, {@code typeid} and {@code ksuid}, and seconds for {@code objectid}. Each stamp is used
 * once across all namespaces.
 *
 * <p>These IDs are unique by incarnation and counter. Windows only keep their timestamps plausible,
 * so stamping can outlast a loss of quorum:
 *
 * <ol>
 *   <li>Nothing is stamped before the first window. With an archive in {@code sync}, that window
 *       proves that the incarnation is archived, so that no restore assigns it again.
 *   <li>While the node's state is confirmed, stamps may pass the window's end by the time that has
 *       elapsed since it was requested. A clock that steps ahead gains nothing from this.
 *   <li>No stamp lies before the replicated time that the node has sampled.
 * </ol>
 */
public final class TimeLine extends WindowLine {

  /** Returned instead of a stamp: the kind has no IDs for times after the window. */
  static final long KIND_ENDED = -3;

  private final Stamps millis;
  private final Stamps seconds;
  private volatile long grantedEndMillis; // Written by one reservation at a time.
  private volatile boolean started;

  /**
   * The highest limit that applied while the clock was past the window. It stays valid, because the
   * next window can end before the last stamp if the clock was corrected meanwhile.
   */
  private final AtomicLong overrunLimitMillis = new AtomicLong();

  /**
   * Creates the time line of a registered process.
   *
   * @param originMillis a time before every window of the process, such as the replicated time at
   *     its registration
   */
  public TimeLine(IssuingContext context, long originMillis) {
    super(Kind.UUID7, context);
    this.millis = new Stamps(1, IdBits.COUNTER_BITS, originMillis);
    this.seconds = new Stamps(1_000, ObjectIdLayout.COUNTER_BITS, originMillis);
  }

  /** Returns the stamps whose ticks are milliseconds. */
  Stamps millis() {
    return millis;
  }

  /** Returns the stamps whose ticks are seconds. */
  Stamps seconds() {
    return seconds;
  }

  /**
   * Requests the first window, so that the first request need not wait. Call it repeatedly until
   * {@link #hasStarted}, because attempts are rejected until a majority has reported its clocks.
   * Never blocks.
   */
  public void warmUp() {
    if (!hasStarted()) {
      replenishment().trigger();
    }
  }

  /** Returns whether a window was ever usable, after which the node can accept requests. */
  public boolean hasStarted() {
    if (!started && grantedEndMillis > 0 && !isClockInDoubt()) {
      started = true;
    }
    return started;
  }

  /** Returns whether IDs could be stamped now without passing the end of the window. */
  public boolean isStampable() {
    return isLive();
  }

  /** Returns how many milliseconds of the granted window lie ahead of the clock. */
  public long headroomMillis() {
    return aheadMillis();
  }

  /** Stops stamping permanently. */
  @Override
  public void drop() {
    millis.counter.poison();
    seconds.counter.poison();
    super.drop();
  }

  /** Stamps with one tick length. The counter is never replaced, so no stamp is issued twice. */
  final class Stamps {

    private final int tickMillis;
    private final StampCounter counter;

    private Stamps(int tickMillis, int counterBits, long originMillis) {
      this.tickMillis = tickMillis;
      this.counter = new StampCounter(counterBits, originMillis / tickMillis);
    }

    StampCounter counter() {
      return counter;
    }

    /**
     * Takes a block of stamps. A tick that extends past the limit may be used as long as it starts
     * before it, because only this incarnation uses the line.
     *
     * @param endMillis the first time that the kind can't represent
     * @return the first stamp; a negative number if none is available now; or {@link #KIND_ENDED}
     *     if none ever will be
     */
    long take(int count, long endMillis) {
      long nowNanos = context().ticker().nanos();
      long nowMillis = clockMillis(nowNanos);
      WindowHolding held = lastGranted(nowMillis, nowNanos);
      boolean confirmed = context().confirmation().isLive(nowNanos);
      if (held == null || (!confirmed && held.isExpired(nowNanos))) {
        return StampCounter.WINDOW_EXHAUSTED;
      }
      long windowEnd = held.window().endMillis();
      long limit =
          confirmed
              ? Math.max(windowEnd + ageMillis(held, nowNanos), overrunLimitMillis.get())
              : windowEnd;
      long floor = Math.max(held.window().startMillis(), context().periodClock().sampledMillis());
      long first =
          counter.next(
              Math.floorDiv(nowMillis, tickMillis),
              Math.floorDiv(floor, tickMillis),
              Math.ceilDiv(Math.min(limit, endMillis), tickMillis),
              count,
              context().quick().next());
      if (first == StampCounter.WINDOW_EXHAUSTED) {
        if (limit >= endMillis) {
          return KIND_ENDED;
        }
        usedUp(held);
      } else if (nowMillis >= windowEnd && limit > overrunLimitMillis.get()) {
        overrunLimitMillis.accumulateAndGet(limit, Math::max);
      }
      return first;
    }
  }

  @Override
  CompletableFuture<ReservationResult> next() {
    return extend(new WindowOwner.TimeLine(context().incarnation()), -1, grantedEndMillis);
  }

  /** Halts the node. Only a process that superseded this one can take over its line. */
  @Override
  @Nullable CompletableFuture<ReservationResult> lost(String detail) {
    context().faults().halt(new Fault(Fault.Cause.SUPERSEDED, detail, null));
    return null;
  }

  /** Then the leap was not this process's alone, and its IDs with random bits needn't stop. */
  @Override
  void timeHeld() {
    reclaim();
  }

  @Override
  void ended(long endMillis) {
    grantedEndMillis = endMillis;
  }
}
