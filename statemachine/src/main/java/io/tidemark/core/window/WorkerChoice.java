package io.tidemark.core.window;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.value.WorkerRange;
import org.jspecify.annotations.Nullable;

/**
 * Picks a worker number during an ordered scan of a class. In order of preference: the claimant's
 * own, one that its node had before, the lowest unused one, the one whose window ended first. Only
 * numbers in the requested range are considered.
 */
final class WorkerChoice {

  private final Envelope claimant;
  private final @Nullable WorkerRange requested;
  private final WorkerRange allowed;
  private final long nowMillis;
  private @Nullable WorkerKey owned;
  private @Nullable WorkerKey sameNode;
  private @Nullable WorkerKey earliest;
  private long earliestEndMillis = Long.MAX_VALUE;
  private int lowestUnused;
  private int rangesHeld;

  WorkerChoice(Envelope claimant, WindowCommand.ClaimWorker claim, long nowMillis) {
    this.claimant = claimant;
    this.requested = claim.workers();
    this.allowed = WorkerRange.orAll(requested, claim.workerClass().workerBits());
    this.lowestUnused = allowed.first();
    this.nowMillis = nowMillis;
  }

  boolean consider(WorkerKey key, WorkerRecord worker) {
    if (key.number() == lowestUnused) {
      lowestUnused++;
    }
    if (worker.isHeldBy(claimant.incarnation(), requested)) {
      owned = key;
      return false;
    }
    boolean free = worker.window().endMillis() <= nowMillis;
    if (!free && worker.workers() != null && worker.owner().equals(claimant.incarnation())) {
      rangesHeld++;
    }
    if (!allowed.contains(key.number())) {
      return true;
    }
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

  /** Returns for how many other ranges the claimant's incarnation holds a number now. */
  int rangesHeld() {
    return rangesHeld;
  }

  /** Returns the number to claim, or null if none is free. */
  @Nullable WorkerKey best(WorkerClass workerClass) {
    if (sameNode != null) {
      return sameNode;
    }
    if (requested != null && !requested.contains(lowestUnused)) {
      return earliest;
    }
    return lowestUnused < workerClass.size() ? new WorkerKey(workerClass, lowestUnused) : earliest;
  }

  /** Returns like {@link #best}, but prefers any free number to one that was never used. */
  @Nullable WorkerKey reused(WorkerClass workerClass) {
    return sameNode == null && earliest != null ? earliest : best(workerClass);
  }
}
