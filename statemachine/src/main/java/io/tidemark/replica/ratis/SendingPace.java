package io.tidemark.replica.ratis;

import io.tidemark.clock.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides how long entries for one follower may be delayed. A commit only needs a majority, and a
 * message costs about the same for one entry as for ten. So a follower that was not needed for the
 * last commit gets its entries in batches.
 *
 * <ol>
 *   <li>The followers that formed the last commit's majority never wait.
 *   <li>No follower waits longer than the pause, measured from its last message. This bounds the
 *       extra commit latency if a follower in the majority fails.
 *   <li>No follower waits while a member lacks a commit that it needs for a read.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class SendingPace {

  /** How long delays stay disabled after a read. */
  static final long HURRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Ticker ticker;
  private final long pauseNanosMax;
  private final Wakeup needed = new Wakeup();
  private volatile long missedCommitIndex = Long.MIN_VALUE;
  private volatile long hurryEndNanos;

  SendingPace(long pauseNanosMax, Ticker ticker) {
    this.pauseNanosMax = pauseNanosMax;
    this.ticker = ticker;
    this.hurryEndNanos = ticker.nanos();
  }

  /**
   * Records the commit index.
   *
   * @param matchIndex the last index that the follower has acknowledged; read it after the commit
   *     index
   */
  void updateCommitIndex(long commitIndex, long matchIndex) {
    if (matchIndex < commitIndex) {
      missedCommitIndex = commitIndex;
    } else if (missedCommitIndex != commitIndex) {
      needed.signal();
    }
  }

  /** Disables delays for a while, because a member is reading. */
  void hurry() {
    hurryEndNanos = ticker.nanos() + HURRY_NANOS;
    needed.signal();
  }

  /** Waits until the pause is over or the follower is needed. Called by the sending thread. */
  void awaitTurn(LongSupplier commitIndex, LongSupplier silentNanos) throws InterruptedException {
    while (needed.await(pauseNanos(commitIndex.getAsLong(), silentNanos.getAsLong()))) {
      // The signal may be stale, so check again.
    }
  }

  /**
   * Returns how long to wait before the next message.
   *
   * @param silentNanos the time since the last message
   */
  long pauseNanos(long commitIndex, long silentNanos) {
    boolean spare = missedCommitIndex == commitIndex && ticker.nanos() - hurryEndNanos >= 0;
    return spare ? Math.clamp(pauseNanosMax - silentNanos, 0, pauseNanosMax) : 0;
  }
}
