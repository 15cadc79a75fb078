package io.tidemark.node.random;

import java.time.Instant;
import java.time.InstantSource;

/**
 * The time of a run. It stands still during a request, unless the request is evidently waiting for
 * it. Then every reading advances it, so that the request reaches its deadline without sleeping.
 */
final class StepClock implements InstantSource {
  /** Shortly before a new hour, day, month, quarter and year. */
  static final long START_MILLIS = Instant.parse("2026-12-31T22:58:00Z").toEpochMilli();

  private static final int READINGS_BEFORE_HURRY = 300;
  private static final int REJECTIONS_BEFORE_HURRY = 2;
  private static final long HURRIED_MILLIS = 30;
  private static final int READINGS_MAX = 50_000;

  private long elapsedMillis;
  private long wallMillis = START_MILLIS;
  private long latestMillis = START_MILLIS;
  private int readings;
  private int rejections;

  /** Returns the monotonic time. */
  synchronized long nanos() {
    if (++readings > READINGS_BEFORE_HURRY || rejections >= REJECTIONS_BEFORE_HURRY) {
      pass(HURRIED_MILLIS);
    }
    if (readings > READINGS_MAX) {
      throw new Violation("a request ends", "it is long past its deadline");
    }
    return elapsedMillis * 1_000_000;
  }

  @Override
  public synchronized Instant instant() {
    return Instant.ofEpochMilli(wallMillis);
  }

  synchronized void requestBegins() {
    readings = 0;
    rejections = 0;
  }

  synchronized void commandRejected() {
    rejections++;
  }

  synchronized void pass(long millis) {
    elapsedMillis += millis;
    set(wallMillis + millis);
  }

  /** Sets the wall clock only. */
  synchronized void set(long millis) {
    wallMillis = millis;
    latestMillis = Math.max(latestMillis, millis);
  }

  /** Runs something while the wall clock is too far ahead for replicated time to follow. */
  void whileAhead(long millis, Runnable action) {
    long latest = latestMillis();
    set(millis() + millis);
    action.run();
    synchronized (this) {
      latestMillis = latest;
      set(wallMillis - millis);
    }
  }

  /** Returns the latest time that the wall clock has shown. */
  synchronized long latestMillis() {
    return latestMillis;
  }
}
