package io.tidemark.node.cluster.leadership;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Samples how long one log index takes to catch up with another, such as the flush index with the
 * end of the log. It follows one entry at a time.
 *
 * <p>Time is counted in polls, so a pause of the process doesn't look like a slow disk. Not
 * thread-safe.
 */
final class IndexWaits {

  /** A longer wait is slow. */
  static final long SLOW_MILLIS = 200;

  private static final long WINDOW_MILLIS = 10_000;

  /** Kept whatever their age, because an idle cluster writes only two entries per window. */
  private static final int SAMPLES_MIN = 5;

  private record Sample(long endMillis, long waitedMillis) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * The recent samples that waited at all. A healthy member has none, so they are cheap to read.
   */
  private final Deque<Sample> delayed = new ArrayDeque<>();

  private int slowSamples;
  private long nowMillis;
  private long lastReached = -1;
  private long awaited = -1;
  private long waitingMillis;

  /** Records the index that should be reached, and the one that has been. */
  void poll(long target, long reached) {
    nowMillis += ProgressWatch.POLL_MILLIS;
    boolean wasWaiting = awaited > lastReached;
    // The target falls if the log is truncated, or a peer stops reporting.
    awaited = Math.min(awaited, target);
    if (wasWaiting && awaited > reached) {
      waitingMillis += ProgressWatch.POLL_MILLIS;
    } else {
      if (reached > lastReached) {
        add(new Sample(nowMillis, waitingMillis));
      }
      awaited = target;
      waitingMillis = 0;
    }
    lastReached = reached;
    while (samples.size() > SAMPLES_MIN && !isRecent(samples.getFirst())) {
      slowSamples -= samples.removeFirst().waitedMillis() >= SLOW_MILLIS ? 1 : 0;
    }
    while (!delayed.isEmpty() && !isRecent(delayed.getFirst())) {
      delayed.removeFirst();
    }
  }

  private void add(Sample sample) {
    samples.add(sample);
    slowSamples += sample.waitedMillis() >= SLOW_MILLIS ? 1 : 0;
    if (sample.waitedMillis() > 0) {
      delayed.add(sample);
    }
  }

  /** Returns how long the current entry has been waiting; 0 if none is. */
  long waitingMillis() {
    return waitingMillis;
  }

  /** Returns the longest recent wait, including the current one. */
  long longestMillis() {
    long longest = waitingMillis;
    for (Sample sample : delayed) {
      longest = Math.max(longest, sample.waitedMillis());
    }
    return longest;
  }

  /** Returns the total of the recent slow waits, including the current one. */
  long slowMillis() {
    long total = waitingMillis >= SLOW_MILLIS ? waitingMillis : 0;
    for (Sample sample : delayed) {
      total += sample.waitedMillis() >= SLOW_MILLIS ? sample.waitedMillis() : 0;
    }
    return total;
  }

  /** Returns whether most of the recent entries were slow. */
  boolean isSlow() {
    return 2 * slowSamples > Math.max(samples.size(), SAMPLES_MIN);
  }

  private boolean isRecent(Sample sample) {
    return nowMillis - sample.endMillis() < WINDOW_MILLIS;
  }
}
