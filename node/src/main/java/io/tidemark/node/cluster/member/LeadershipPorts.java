package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.leadership.Reason;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.recovery.archive.Archiver;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the {@link LeadershipService} access to this member's archive and peers. */
record LeadershipPorts(
    ProgressWatch progress, Archiver archiver, PeerSurvey peers, Leadership leadership)
    implements LeadershipService.Cluster {

  private static final Logger LOG = LoggerFactory.getLogger(LeadershipPorts.class);

  private static final long STATUS_MILLIS_MAX = 800;

  @Override
  public MemberHealth health() {
    return progress.health().withArchiveFault(archiver.localFault());
  }

  @Override
  public boolean isArchiveSync() {
    return archiver.isSync();
  }

  @Override
  public boolean isArchiveFailing() {
    return archiver.isFailing();
  }

  @Override
  public CompletableFuture<Boolean> canWriteArchive(NodeName voter) {
    return archiver.canWrite(voter);
  }

  @Override
  public CompletableFuture<MemberStatus> status(NodeName voter) {
    return peers.statusOfVoter(voter, STATUS_MILLIS_MAX);
  }

  /** A notice must not delay the move, so it is sent from another thread. */
  @Override
  public void announce(long term, Reason reason) {
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-hand-over")
        .start(() -> leadership.announce(term, reason.word()));
  }

  /**
   * A transfer needs Ratis' lock, so it gets a thread of its own. That is a platform thread: reads
   * from a hung disk may occupy all carriers of virtual threads.
   */
  @Override
  public void transferTo(NodeName successor, long timeoutMillis) {
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-hand-over")
        .start(() -> transfer(successor, timeoutMillis));
  }

  private void transfer(NodeName successor, long timeoutMillis) {
    var response = leadership.transferTo(successor, timeoutMillis).join();
    if (response.leader() == null) {
      LOG.info("leadership was not handed over: {}", response.detail());
    }
  }
}
