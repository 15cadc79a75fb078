package io.tidemark.node.issue.support;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reservations that failed in transit, which are retried as soon as a leader is known, without
 * waiting for the next request. Otherwise a rarely used sequence would stay empty after a
 * partition, and have nothing to issue when the next leader fails.
 *
 * <p>Thread-safe.
 */
public final class FailedReservations {

  /** The maximum number of retries per call, because a node may have very many namespaces. */
  static final int RETRIES_MAX = 1_000;

  private final Set<Replenishment> failed = ConcurrentHashMap.newKeySet();

  /** Records a failed reservation. If another succeeds meanwhile, the retry does nothing. */
  void add(Replenishment replenishment) {
    failed.add(replenishment);
  }

  /** Cancels the retry. */
  void remove(Replenishment replenishment) {
    failed.remove(replenishment);
  }

  public int count() {
    return failed.size();
  }

  /** Retries a batch of reservations. Never blocks. */
  public void retry() {
    Iterator<Replenishment> pending = failed.iterator();
    for (int i = 0; i < RETRIES_MAX && pending.hasNext(); i++) {
      Replenishment one = pending.next();
      pending.remove(); // Remove it before it can fail and be added again.
      if (one.mayTrigger()) {
        one.trigger();
      } else {
        failed.add(one);
      }
    }
  }
}
