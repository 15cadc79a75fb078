package io.tidemark.node.cluster.leadership;

/**
 * Counts, in polls, how long a value has stayed the same while it should change. Not thread-safe.
 */
final class Standstill {

  private long last = -1;
  private long millis;

  void poll(long value, boolean shouldChange) {
    millis = shouldChange && value == last ? millis + ProgressWatch.POLL_MILLIS : 0;
    last = value;
  }

  long millis() {
    return millis;
  }
}
