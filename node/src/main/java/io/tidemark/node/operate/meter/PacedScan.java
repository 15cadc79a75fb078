package io.tidemark.node.operate.meter;

import io.tidemark.clock.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a scan that feeds gauges, one at a time, so that a scrape never waits for it. */
final class PacedScan {
  private static final Logger LOG = LoggerFactory.getLogger(PacedScan.class);

  /** Scans take at most 1% of a core, unless the pause would exceed its maximum. */
  private static final int PAUSE_PER_SCAN_TIME = 100;

  private final String subject;
  private final Runnable scan;
  private final Ticker ticker;
  private final long pauseNanosMax;
  private volatile boolean scanning;
  private volatile long nextScanNanos;

  PacedScan(String subject, Runnable scan, Ticker ticker, Duration pauseMax) {
    this.pauseNanosMax = pauseMax.toNanos();
    this.subject = subject;
    this.scan = scan;
    this.ticker = ticker;
    this.nextScanNanos = ticker.nanos();
  }

  /** Starts a scan on the executor if one is due. Call it from one thread. */
  void poll(Executor executor) {
    if (!scanning && ticker.nanos() - nextScanNanos >= 0) {
      scanning = true;
      executor.execute(this::refresh);
    }
  }

  private void refresh() {
    long begun = ticker.nanos();
    try {
      scan.run();
    } catch (RuntimeException e) {
      LOG.warn("could not read {}; their metrics stay as they were", subject, e);
    } finally {
      long ended = ticker.nanos();
      nextScanNanos = ended + Math.min((ended - begun) * PAUSE_PER_SCAN_TIME, pauseNanosMax);
      scanning = false;
    }
  }
}
