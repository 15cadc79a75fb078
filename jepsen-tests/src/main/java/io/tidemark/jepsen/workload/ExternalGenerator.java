package io.tidemark.jepsen.workload;

import java.util.ArrayList;
import java.util.List;

/**
 * A Snowflake generator with a worker number leased from the cluster. Its timestamps stay within
 * the lease's window and never decrease, whatever its clock reads.
 */
final class ExternalGenerator {
  private static final int COUNTER_BITS = 4;
  private static final int COUNTERS = 1 << COUNTER_BITS;

  private final String holder;
  private final int workerBits;
  private long worker;
  private long notBeforeMillis;
  private long notAfterMillis;
  private long lastMillis;
  private int counter;

  /**
   * Creates a generator that has no lease yet.
   *
   * @param holder the name of this run
   */
  ExternalGenerator(String holder, int workerBits) {
    this.holder = holder;
    this.workerBits = workerBits;
  }

  String holder() {
    return holder;
  }

  /** Sets the worker number and its time window, whose end is exclusive. */
  synchronized void leased(int number, long fromMillis, long untilMillis) {
    worker = number;
    notBeforeMillis = fromMillis;
    notAfterMillis = untilMillis;
  }

  /**
   * Generates IDs; fewer than requested if the window ends.
   *
   * @param clockMillis the generator's clock reading
   */
  synchronized List<String> generate(long clockMillis, int count) {
    List<String> ids = new ArrayList<>();
    while (ids.size() < count) {
      long now = Math.max(clockMillis, notBeforeMillis);
      int next = 0;
      if (now <= lastMillis) {
        next = (counter + 1) % COUNTERS;
        now = next == 0 ? lastMillis + 1 : lastMillis;
      }
      if (now >= notAfterMillis) {
        break; // Nothing may have changed: a clock that was ahead can be right again.
      }
      lastMillis = now;
      counter = next;
      long id = (now << workerBits | worker) << COUNTER_BITS | counter;
      ids.add(Long.toString(id));
    }
    return ids;
  }
}
