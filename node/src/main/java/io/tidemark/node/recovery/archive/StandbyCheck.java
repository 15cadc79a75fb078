package io.tidemark.node.recovery.archive;

import io.tidemark.node.support.failure.Causes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly tests that this voter could write the archive, one test at a time. One thread polls,
 * and any may read the result. Never blocks.
 */
final class StandbyCheck {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyCheck.class);

  /** Requests to a bucket cost money. */
  static final long INTERVAL_MILLIS = 30_000;

  static final long RETRY_MILLIS = 3_000;
  static final long TEST_MILLIS_MAX = 15_000;
  static final String SILENT =
      "the store has not responded for %d s".formatted(TEST_MILLIS_MAX / 1_000);

  /** The fault is part of every roll call, whose packets must stay small. */
  static final int FAULT_LENGTH_MAX = 200;

  private final Supplier<CompletableFuture<StoreProbe.Result>> test;
  private final LongSupplier millis;
  private volatile String fault = ArchiveControl.UNTESTED;
  private volatile boolean hurried;

  private @Nullable CompletableFuture<StoreProbe.Result> running;
  private boolean lastFailed;
  private List<String> locations = List.of();

  /** When the running test is overdue, or else when the next one starts. */
  private long dueMillis = Long.MIN_VALUE;

  StandbyCheck(Supplier<CompletableFuture<StoreProbe.Result>> test, LongSupplier millis) {
    this.test = test;
    this.millis = millis;
  }

  String fault() {
    return fault;
  }

  /**
   * Starts over if the archive's recorded locations have changed. While a node replays its log, it
   * may know of none yet, and then any empty store passes.
   */
  void expect(List<String> recorded) {
    if (!recorded.equals(locations)) {
      locations = recorded;
      reset(fault.isEmpty() ? ArchiveControl.UNTESTED : fault);
    }
  }

  /** Tests without the usual interval, because another test has failed. Any thread may call it. */
  void hurry() {
    hurried = true;
  }

  void poll() {
    long now = millis.getAsLong();
    if (running == null) {
      if (now >= dueMillis || (hurried && !lastFailed)) {
        hurried = false;
        running = test.get().exceptionally(e -> StoreProbe.Result.failed(Causes.message(e)));
        dueMillis = now + TEST_MILLIS_MAX;
      }
    } else if (running.isDone()) {
      String error = running.resultNow().error();
      running = null;
      if (error == null) {
        report("");
      } else if (lastFailed) { // Even a healthy store fails a request now and then.
        report(error);
      }
      lastFailed = error != null;
      dueMillis = now + (lastFailed ? RETRY_MILLIS : INTERVAL_MILLIS);
    } else if (now >= dueMillis) {
      report(SILENT);
    }
  }

  /** Discards all results, and reports the given text until a new test has one. */
  void reset(String meanwhile) {
    fault = meanwhile;
    running = null;
    lastFailed = false;
    dueMillis = Long.MIN_VALUE;
  }

  private void report(String found) {
    if (ArchiveControl.isFault(fault) && found.isEmpty()) {
      LOG.info("this node can write the archive again");
    } else if (!ArchiveControl.isFault(fault) && !found.isEmpty()) {
      LOG.warn("as the leader, this node could not write the archive: {}", found);
    }
    fault =
        found.codePointCount(0, found.length()) <= FAULT_LENGTH_MAX
            ? found
            : found.substring(0, found.offsetByCodePoints(0, FAULT_LENGTH_MAX - 3)) + "...";
  }
}
