package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.SickLeaderWatch;
import io.tidemark.node.recovery.archive.Archiver;
import java.util.List;

/**
 * Starts each transfer on a thread of its own, because it needs Ratis' lock. That is a platform
 * thread: reads from a hung disk may occupy all carriers of virtual threads.
 */
record BackgroundTransfers(Leadership leadership, Archiver archiver)
    implements SickLeaderWatch.Transfers {

  private static final long TRANSFER_MILLIS_MAX = 2_000;

  @Override
  public void transferTo(NodeName successor) {
    start(() -> transfer(successor));
  }

  @Override
  public void offerTo(List<NodeName> candidates) {
    start(
        () ->
            candidates.stream()
                .filter(voter -> archiver.isFitToLead(voter).join())
                .findFirst()
                .ifPresent(this::transfer));
  }

  @Override
  public boolean needsArchive() {
    return archiver.isSync();
  }

  @Override
  public boolean canWriteArchive() {
    return archiver.localFault().isEmpty();
  }

  private void transfer(NodeName successor) {
    var _ = leadership.handOverHere(successor, TRANSFER_MILLIS_MAX);
  }

  private static void start(Runnable transfer) {
    Thread.ofPlatform().daemon().name("tidemark-hand-over").start(transfer);
  }
}
