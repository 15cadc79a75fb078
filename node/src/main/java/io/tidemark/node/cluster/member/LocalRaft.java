package io.tidemark.node.cluster.member;

import io.tidemark.node.cluster.exchange.RaftResponderCheck;
import io.tidemark.node.cluster.read.AppliedWaits;
import io.tidemark.node.cluster.start.RaftStorageFiles;
import io.tidemark.node.cluster.start.SkipAgreement;
import io.tidemark.node.cluster.start.TransportReport;
import io.tidemark.node.cluster.watch.LeaderHistory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.recovery.archive.ArchiveFeed;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.ratis.ElectionRole;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's Ratis server and state machine, with the parts that must exist before they start. */
record LocalRaft(
    RaftServer server,
    ReplicaStateMachine stateMachine,
    MemberExchange exchange,
    AppliedWaits waits,
    MembershipWatch membership,
    LeaderHistory leaders,
    ArchiveFeed archive) {

  private static final Logger LOG = LoggerFactory.getLogger(LocalRaft.class);

  private static final long CLOSE_MILLIS_MAX = 5_000;

  static LocalRaft create(MemberSetup setup) throws IOException {
    AppliedWaits waits = new AppliedWaits();
    ArchiveFeed archive =
        new ArchiveFeed(
            setup.config().archive() != null, setup.ports().ticker(), Thread::startVirtualThread);
    MembershipWatch membership =
        new MembershipWatch(
            setup.directory(), setup.addresses(), setup.ports().faults(), setup.transport());
    ReplicaStateMachine stateMachine =
        new ReplicaStateMachine(
            setup.directory().replica(),
            setup.ports().stores(),
            setup.ports().masterKeys(),
            RaftServers.snapshotBounds(setup.config().limits(), setup.ports().random()),
            setup.ports().faults(),
            new WakingListener(setup.ports().listener(), waits, membership, archive),
            setup.ports().events());
    stateMachine.requireReadableConfiguration(
        new RaftStorageFiles(
                setup.directory().raft(), setup.directory().replica(), setup.identity().clusterId())
            .current());
    archive.readFrom(stateMachine::read);
    LeaderHistory leaders =
        new LeaderHistory(
            setup.ports().ticker(), LoggerFactory.getLogger(LeaderHistory.class)::info);
    stateMachine.reportElectionsTo(leaders::elected);
    MemberExchange exchange =
        new MemberExchange(
            setup.directory(),
            setup.config().httpAddress().toString(),
            new TransportReport(setup.ports().self(), setup.transport()),
            setup.ports().drainControl(),
            setup.progressStore(),
            setup.disk(),
            SkipAgreement.report(SkippedEntries.open(setup.directory().replica()), null),
            setup.ports().masterKeys());
    RaftResponderCheck.register(setup.peerIdentity());
    RaftServer server = RaftServers.build(setup, stateMachine, exchange);
    setup
        .peerIdentity()
        .setRaft(
            new RaftPeers(
                server,
                RaftServers.groupIdOf(setup.identity()),
                setup.identity().members().index()));
    return new LocalRaft(server, stateMachine, exchange, waits, membership, leaders, archive);
  }

  /** Converts Ratis' unchecked startup failures to an {@link IOException}. */
  void start(Identity identity) throws IOException {
    try {
      server.start();
      ElectionRole.update(
          server.getDivision(RaftServers.groupIdOf(identity)), RaftServers.admissionOf(identity));
    } catch (CompletionException | IllegalStateException e) {
      throw new IOException("Raft can't start", e);
    }
  }

  /** Closes the server, and waits for that for a bounded time. */
  void stop() throws InterruptedException {
    Thread closing =
        Thread.ofPlatform().daemon().name("tidemark-raft-close").start(this::closeServer);
    if (!closing.join(Duration.ofMillis(CLOSE_MILLIS_MAX))) {
      LOG.warn("Raft did not close within {} ms", CLOSE_MILLIS_MAX);
    }
  }

  private void closeServer() {
    try {
      server.close();
    } catch (IOException e) {
      LOG.warn("the Raft server did not close cleanly", e);
    }
  }
}
