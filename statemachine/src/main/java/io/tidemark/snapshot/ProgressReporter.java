package io.tidemark.snapshot;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Prints a line about the current step at a fixed interval, so an operation that ends within the
 * first interval prints nothing. Thread-safe.
 */
public final class ProgressReporter implements Progress, AutoCloseable {

  private static final int MIB_SHIFT = 20;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("tidemark-progress").factory());
  private volatile Step step = new Step("starting", UNKNOWN, new AtomicLong());

  private record Step(String name, long totalBytes, AtomicLong doneBytes) {}

  private ProgressReporter() {}

  /** Starts reporting, until the reporter is closed. */
  public static ProgressReporter start(Duration interval, Consumer<String> lines) {
    ProgressReporter reporter = new ProgressReporter();
    var _ =
        reporter.timer.scheduleWithFixedDelay(
            () -> lines.accept(reporter.line()),
            interval.toNanos(),
            interval.toNanos(),
            TimeUnit.NANOSECONDS);
    return reporter;
  }

  @Override
  public void begin(String name, long totalBytes) {
    step = new Step(name, totalBytes, new AtomicLong());
  }

  @Override
  public void advance(long bytes) {
    step.doneBytes().addAndGet(bytes);
  }

  String line() {
    Step now = step;
    long done = now.doneBytes().get();
    String amount = "";
    if (now.totalBytes() > 0) {
      amount =
          ": %d%% of %d MiB"
              .formatted(
                  Math.min(100, done * 100 / now.totalBytes()),
                  Math.ceilDiv(now.totalBytes(), 1L << MIB_SHIFT));
    } else if (done > 0) {
      amount = ": %d MiB".formatted(done >> MIB_SHIFT);
    }
    return now.name() + amount;
  }

  /** Stops reporting. No line is printed after it returns. */
  @Override
  public void close() {
    timer.close();
  }
}
