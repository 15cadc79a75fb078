package io.tidemark.replica;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides how long the entries for one follower may wait. A commit needs only a majority, and a
 * message costs much the same for one entry as for ten. So a follower that the last commit did
 * without gets its entries in groups.
 *
 * <ol>
 *   <li>The followers that made the last commit never wait.
 *   <li>No follower waits longer than the pause after its last message. So long a commit is late if
 *       a follower of the majority fails.
 *   <li>Nobody waits while members read: a read needs all that is committed.
 * </ol>
 *
 * <p>Safe for use by many threads.
 */
final class SendingPace {

  /** How long after a read the next one is expected. */
  static final long HURRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final LongSupplier nanoTicker;
  private final long pauseNanosMax;
  private final Wakeup needed = new Wakeup();
  private volatile long missedCommitIndex = Long.MIN_VALUE;
  private volatile long hurryEndNanos;

  SendingPace(long pauseNanosMax, LongSupplier nanoTicker) {
    this.pauseNanosMax = pauseNanosMax;
    this.nanoTicker = nanoTicker;
    this.hurryEndNanos = nanoTicker.getAsLong();
  }

  /**
   * Takes note of how far the log is committed.
   *
   * @param matchIndex how far the follower has acknowledged it; read after the commit index
   */
  void see(long commitIndex, long matchIndex) {
    if (matchIndex < commitIndex) {
      missedCommitIndex = commitIndex;
    } else if (missedCommitIndex != commitIndex) {
      needed.signal();
    }
  }

  /** A member reads. */
  void hurry() {
    hurryEndNanos = nanoTicker.getAsLong() + HURRY_NANOS;
    needed.signal();
  }

  /** Waits until the pause is over, or the follower is needed. For the thread that sends. */
  void awaitTurn(LongSupplier commitIndex, LongSupplier silentNanos) throws InterruptedException {
    while (needed.await(pauseNanos(commitIndex.getAsLong(), silentNanos.getAsLong()))) {
      // The signal may be an old one.
    }
  }

  /**
   * How long to wait before the next message.
   *
   * @param silentNanos since the last one
   */
  long pauseNanos(long commitIndex, long silentNanos) {
    boolean spare = missedCommitIndex == commitIndex && nanoTicker.getAsLong() - hurryEndNanos >= 0;
    return spare ? Math.clamp(pauseNanosMax - silentNanos, 0, pauseNanosMax) : 0;
  }
}
