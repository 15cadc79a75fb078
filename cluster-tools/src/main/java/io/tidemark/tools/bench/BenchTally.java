package io.tidemark.tools.bench;

import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The counters of a run. Thread-safe, except that only one thread may call {@link #takeInterval}.
 */
final class BenchTally {
  private static final long LATENCY_MICROS_MAX = TimeUnit.HOURS.toMicros(1);
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final int REPEATED_KEPT_MAX = 10;

  private final IdLedger ledger;
  private final Recorder recorder = new Recorder(LATENCY_MICROS_MAX, SIGNIFICANT_DIGITS);
  private final Histogram latencies = new Histogram(LATENCY_MICROS_MAX, SIGNIFICANT_DIGITS);
  private final LongAdder succeeded = new LongAdder();
  private final LongAdder ids = new LongAdder();
  private final LongAdder repeated = new LongAdder();
  private final Queue<String> repeatedKept = new ConcurrentLinkedQueue<>();
  private final Map<String, LongAdder> failures = new ConcurrentHashMap<>();

  BenchTally(IdLedger ledger) {
    this.ledger = ledger;
  }

  /** Records a successful response after the warm-up. */
  void succeeded(long latencyNanos, int idCount) {
    recorder.recordValue(Math.min(LATENCY_MICROS_MAX, Math.max(0, latencyNanos / 1_000)));
    succeeded.increment();
    ids.add(idCount);
  }

  /**
   * Checks an ID for duplicates, including during the warm-up.
   *
   * @return false if the ledger is full
   */
  boolean check(String id) {
    return switch (ledger.add(id)) {
      case NEW -> true;
      case FULL -> false;
      case REPEATED -> {
        repeated.increment();
        if (repeatedKept.size() < REPEATED_KEPT_MAX) {
          repeatedKept.add(id);
        }
        yield true;
      }
    };
  }

  /** Records a failed request, including during the warm-up. */
  void failed(String why) {
    failures.computeIfAbsent(why, first -> new LongAdder()).increment();
  }

  /** Returns the latencies recorded since the last call, and adds them to the total. */
  Histogram takeInterval() {
    Histogram interval = recorder.getIntervalHistogram();
    latencies.add(interval);
    return interval;
  }

  /** Returns the latencies in microseconds, up to the last {@link #takeInterval}. */
  Histogram latencies() {
    return latencies;
  }

  long succeeded() {
    return succeeded.sum();
  }

  long ids() {
    return ids.sum();
  }

  long checked() {
    return ledger.size();
  }

  long repeated() {
    return repeated.sum();
  }

  /** Returns the first few duplicate IDs. */
  Queue<String> repeatedKept() {
    return repeatedKept;
  }

  /** Returns failure counts by status or cause. */
  Map<String, Long> failures() {
    Map<String, Long> sums = new TreeMap<>();
    failures.forEach((why, count) -> sums.put(why, count.sum()));
    return sums;
  }

  long failed() {
    return failures().values().stream().mapToLong(Long::longValue).sum();
  }
}
