package io.tidemark.node.meter;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * The value of a gauge that reads the disk. It is NaN while the disk hangs, so that a scrape still
 * returns the metrics that report the hang. There is one read at a time, on a platform thread,
 * because file I/O would occupy a carrier of the virtual threads. Thread-safe.
 */
final class DiskReading implements Supplier<Number> {

  private static final Duration WAIT_MAX = Duration.ofMillis(500);

  private final DoubleSupplier read;
  private CompletableFuture<Double> running = CompletableFuture.completedFuture(Double.NaN);
  private CompletableFuture<Double> bounded = running;

  DiskReading(DoubleSupplier read) {
    this.read = read;
  }

  @Override
  public Double get() {
    return current().join();
  }

  private synchronized CompletableFuture<Double> current() {
    if (running.isDone()) {
      running =
          CompletableFuture.supplyAsync(
              read::getAsDouble, Thread.ofPlatform().daemon().name("tidemark-gauge")::start);
      bounded =
          running.copy().completeOnTimeout(Double.NaN, WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }
    return bounded;
  }
}
