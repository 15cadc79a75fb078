package io.tidemark.node.issue;

import io.tidemark.clock.Ticker;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops what a process holds if it may have been resumed from an image of its memory, because the
 * original may have issued all of it. The only local sign is that the wall clock leaps ahead of
 * elapsed time. During a suspension both clocks run. One thread polls.
 */
public final class ResumeWatch {

  private static final Logger LOG = LoggerFactory.getLogger(ResumeWatch.class);

  /** A clock that is stepped further costs only the held values, and a reservation. */
  static final long LEAP_MILLIS_MIN = 5_000;

  private final IdGenerators generators;
  private final InstantSource wall;
  private final Ticker elapsed;
  private long wallMillis;
  private long elapsedNanos;

  public ResumeWatch(IdGenerators generators, InstantSource wall, Ticker elapsed) {
    this.generators = generators;
    this.wall = wall;
    this.elapsed = elapsed;
    this.wallMillis = wall.millis();
    this.elapsedNanos = elapsed.nanos();
  }

  /** Call it at short intervals. */
  public void poll() {
    long millis = wall.millis();
    long nanos = elapsed.nanos();
    long leapMillis = millis - wallMillis - TimeUnit.NANOSECONDS.toMillis(nanos - elapsedNanos);
    wallMillis = millis;
    elapsedNanos = nanos;
    if (leapMillis >= LEAP_MILLIS_MIN) {
      generators.abandon();
      LOG.warn(
          "the clock has leapt {} ms ahead, so this process drops the values and time windows that"
              + " it held. If its machine was resumed from a snapshot with memory, restart it",
          leapMillis);
    }
  }
}
