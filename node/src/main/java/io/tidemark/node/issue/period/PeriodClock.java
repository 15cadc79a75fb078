package io.tidemark.node.issue.period;

import io.tidemark.clock.Ticker;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The clock that decides which period's IDs a process may print. It also provides the time for
 * {@linkplain #stampMillis timestamps}.
 *
 * <ol>
 *   <li>It follows the node's wall clock as long as that agrees with replicated time, the time of
 *       the majority. A wall clock that is behind or ahead is overruled, so a stepped clock prints
 *       no wrong date.
 *   <li>Replicated time advances only occasionally, and lags by up to the interval at which idle
 *       nodes report their clocks. It is most accurate once per interval, when all nodes have
 *       reported. The estimate therefore uses its maximum lead over the monotonic clock within the
 *       last one or two intervals.
 *   <li>It never goes back, so a period is never re-entered.
 * </ol>
 *
 * <p>Uniqueness does not depend on this clock: two IDs of a line differ whatever any clock says.
 * Thread-safe.
 */
public final class PeriodClock {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The minimum interval between lookups of replicated time. */
  private static final long POLL_NANOS = 200_000_000;

  private final LongSupplier replicatedMillis;
  private final Ticker ticker;
  private final InstantSource wall;
  private final long intervalMillis;
  private final AtomicLong latest = new AtomicLong();
  private final ClockLead wallLead = new ClockLead();
  private volatile Observed observed;

  /** How far the wall clock may be ahead of the estimated majority time and still be trusted. */
  private static final long TRUST_MILLIS = 4_000;

  /**
   * The observations of replicated time.
   *
   * @param millis the latest value; 0 if there is none
   * @param leadMillis its maximum lead over {@link #ageMillis} since {@code begunNanos}
   * @param earlierLeadMillis the same for the previous interval
   * @param firstNanos when it was first observed
   * @param polledNanos when it was last looked up
   */
  private record Observed(
      long millis,
      long leadMillis,
      long earlierLeadMillis,
      long begunNanos,
      long firstNanos,
      long polledNanos) {

    /** Returns the state after another observation. */
    Observed next(long seenMillis, long now, long intervalMillis) {
      if (seenMillis <= millis) {
        return new Observed(millis, leadMillis, earlierLeadMillis, begunNanos, firstNanos, now);
      }
      if (millis == 0) {
        return new Observed(seenMillis, seenMillis, seenMillis, now, now, now);
      }
      long lead = seenMillis - ageMillis(now);
      return (now - begunNanos) / NANOS_PER_MILLI < intervalMillis
          ? new Observed(
              seenMillis,
              Math.max(leadMillis, lead),
              earlierLeadMillis,
              begunNanos,
              firstNanos,
              now)
          : new Observed(seenMillis, lead, leadMillis, now, firstNanos, now);
    }

    long majorityMillis(long now) {
      return Math.max(leadMillis, earlierLeadMillis) + ageMillis(now);
    }

    long ageMillis(long now) {
      return (now - firstNanos) / NANOS_PER_MILLI;
    }
  }

  /**
   * Creates the clock of a process.
   *
   * @param replicatedMillis replicated time as this node has applied it; 0 if unknown
   */
  public PeriodClock(
      LongSupplier replicatedMillis, Ticker ticker, InstantSource wall, NodeLimits limits) {
    this.replicatedMillis = replicatedMillis;
    this.ticker = ticker;
    this.wall = wall;
    this.intervalMillis = limits.get(Limit.CLOCK_REPORT_MILLIS);
    long now = ticker.nanos();
    this.observed = new Observed(0, 0, 0, now, now, now - POLL_NANOS);
  }

  /**
   * Returns replicated time as known here. The log's time is never behind it, so decisions based on
   * it follow log order. Falls back to {@link #millis} while replicated time is unknown.
   */
  public long replicatedMillis() {
    long seen = seen(ticker.nanos()).millis();
    return seen > 0 ? seen : millis();
  }

  /** Returns replicated time as last sampled, or 0. Reads neither a clock nor the state. */
  public long sampledMillis() {
    return observed.millis();
  }

  /** Returns the time that a majority's clocks reached at most about a second ago; 0 if unknown. */
  public long majorityMillis() {
    long now = ticker.nanos();
    Observed seen = seen(now);
    return seen.millis() == 0 ? 0 : seen.majorityMillis(now);
  }

  /** Returns the current time in Unix milliseconds. */
  public long millis() {
    long now = ticker.nanos();
    Observed seen = seen(now);
    long millis = wall.millis();
    if (seen.millis() > 0) {
      long majority = seen.majorityMillis(now);
      millis = Math.clamp(millis, majority, majority + trustMillis(seen, now));
    }
    long last = latest.get();
    while (millis > last && !latest.compareAndSet(last, millis)) {
      last = latest.get();
    }
    return Math.max(last, millis);
  }

  /**
   * Returns the time for timestamps and their windows: the wall clock, or the majority's time if
   * the wall clock is too far ahead of it. Unlike {@link #millis}, it follows a clock that goes
   * back, so that windows stay near a replicated time that stands still. Reads no state.
   *
   * @return 0 while replicated time is unknown
   */
  public long stampMillis(long nowNanos) {
    Observed seen = observed;
    if (seen.millis() == 0) {
      return 0;
    }
    long millis = wall.millis();
    long majority = seen.majorityMillis(nowNanos);
    return millis - majority > trustMillis(seen, nowNanos) ? majority : millis;
  }

  /** Returns whether a result of {@link #stampMillis} overrules a wall clock that may be right. */
  public boolean isInDoubt(long stampMillis) {
    return wallLead.isInDoubt(wall.millis() - stampMillis);
  }

  /** Records that a window was granted that was requested {@linkplain #isInDoubt in doubt}. */
  public void grantedInDoubt() {
    long now = ticker.nanos();
    synchronized (latest) {
      wallLead.replied(wall.millis() - stampMillis(now), observed.millis(), now);
    }
  }

  /** Ends any doubt, because the cluster has refused to follow a jump of the clocks. */
  public void timeHeld() {
    wallLead.confirm(wall.millis() - stampMillis(ticker.nanos()));
  }

  private Observed seen(long nowNanos) {
    if (nowNanos - observed.polledNanos() >= POLL_NANOS) {
      observe(replicatedMillis.getAsLong());
    }
    return observed;
  }

  /** Samples replicated time. Call it at short intervals, so that no advance is observed late. */
  public void sample() {
    observe(replicatedMillis.getAsLong());
  }

  /** Records the replicated time that a response reported. */
  public void observe(long millis) {
    long now = ticker.nanos();
    synchronized (latest) {
      observed = observed.next(millis, now, intervalMillis);
      wallLead.update(wall.millis() - stampMillis(now));
    }
  }

  /** Returns the tolerance, which is larger until a whole interval has been observed. */
  private long trustMillis(Observed seen, long now) {
    return seen.ageMillis(now) < intervalMillis + TRUST_MILLIS
        ? intervalMillis + TRUST_MILLIS
        : TRUST_MILLIS;
  }
}
