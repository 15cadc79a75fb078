package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.state.ClockLeadRecord;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * Measures how far this process's wall clock has outrun elapsed time since it last saw replicated
 * time advance, or else since it started. During an outage both clocks run; in a jump, only the
 * wall clock does. One thread observes; any thread may read.
 */
public final class ClockJumps {

  /** Replicated time lags by a report interval, so a smaller lead means nothing. */
  private static final long NOISE_MILLIS_MAX = 60_000;

  private final InstantSource wall;
  private final Ticker elapsed;
  private long replicatedMillis;

  /** The expected wall time minus elapsed time. */
  private volatile long offsetMillis;

  /**
   * @param elapsed must keep running while the machine is suspended, as {@link ElapsedTime} does
   */
  public ClockJumps(InstantSource wall, Ticker elapsed) {
    this.wall = wall;
    this.elapsed = elapsed;
    this.offsetMillis = wall.millis() - elapsedMillis();
  }

  /**
   * Records replicated time. An advance that stays far behind this clock doesn't count: it comes
   * from other voters' clocks, which may jump next, or from an entry that an outage has delayed.
   */
  public void observe(long millis) {
    // Read first, so that a suspension in between can't date an old time as new.
    long nowMillis = elapsedMillis();
    if (millis > replicatedMillis && wall.millis() - millis <= ClockLeadRecord.JUMP_MILLIS_MAX) {
      offsetMillis = millis - nowMillis;
    }
    replicatedMillis = millis;
  }

  /** Returns the lead of a recent reading of the wall clock; negative if it has fallen behind. */
  public long leadMillis(long clockMillis) {
    long lead = clockMillis - (offsetMillis + elapsedMillis());
    return Math.abs(lead) <= NOISE_MILLIS_MAX ? 0 : lead;
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(elapsed.nanos());
  }
}
