package io.tidemark.node.issue.support;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Reservations that failed in transit, which are retried as soon as a leader is known, without
 * waiting for the next request. Otherwise a rarely used sequence would stay empty after a
 * partition, and have nothing to issue when the next leader fails.
 *
 * <p>They are retried in the order in which they failed. Thread-safe.
 */
public final class FailedReservations {

  /** The maximum number of retries per call, because a node may have very many namespaces. */
  static final int RETRIES_MAX = 1_000;

  private final SequencedSet<Replenishment> failed = new LinkedHashSet<>();

  /** Records a failed reservation. If another succeeds meanwhile, the retry does nothing. */
  synchronized void add(Replenishment replenishment) {
    failed.add(replenishment);
  }

  /** Cancels the retry. */
  synchronized void remove(Replenishment replenishment) {
    failed.remove(replenishment);
  }

  public synchronized int count() {
    return failed.size();
  }

  /** Retries a batch of reservations. Never blocks. */
  public void retry() {
    for (int left = Math.min(count(), RETRIES_MAX); left > 0; left--) {
      Replenishment one = poll(); // Remove it before it can fail and be added again.
      if (one == null) {
        return;
      }
      if (one.mayTrigger()) {
        one.trigger();
      } else {
        add(one);
      }
    }
  }

  private synchronized @Nullable Replenishment poll() {
    return failed.isEmpty() ? null : failed.removeFirst();
  }
}
