package io.tidemark.core.window;

import io.tidemark.core.command.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * Picks a worker number during an ordered scan of a class. In order of preference: the claimant's
 * own, one that its node had before, the lowest unused one, the one whose window ended first.
 */
final class WorkerChoice {

  private final Envelope claimant;
  private final long nowMillis;
  private @Nullable WorkerKey owned;
  private @Nullable WorkerKey sameNode;
  private @Nullable WorkerKey earliest;
  private long earliestEndMillis = Long.MAX_VALUE;
  private int lowestUnused;

  WorkerChoice(Envelope claimant, long nowMillis) {
    this.claimant = claimant;
    this.nowMillis = nowMillis;
  }

  boolean consider(WorkerKey key, WorkerRecord worker) {
    if (key.number() == lowestUnused) {
      lowestUnused++;
    }
    if (worker.owner().equals(claimant.incarnation())) {
      owned = key;
      return false;
    }
    boolean free = worker.window().endMillis() <= nowMillis;
    if (free && worker.node().equals(claimant.proposer()) && sameNode == null) {
      sameNode = key;
    }
    if (free && worker.window().endMillis() < earliestEndMillis) {
      earliest = key;
      earliestEndMillis = worker.window().endMillis();
    }
    return true;
  }

  /** Returns the number that the claimant already owns, or null. */
  @Nullable WorkerKey owned() {
    return owned;
  }

  /** Returns the number to claim, or null if none is free. */
  @Nullable WorkerKey best(WorkerClass workerClass) {
    if (sameNode != null) {
      return sameNode;
    }
    return lowestUnused < workerClass.size() ? new WorkerKey(workerClass, lowestUnused) : earliest;
  }
}
