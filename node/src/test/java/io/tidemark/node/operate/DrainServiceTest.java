package io.tidemark.node.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DrainServiceTest {

  private final TestingNode node = new TestingNode();
  private final FakePeers peers = new FakePeers();
  private final FakeWork work = new FakeWork();
  private final TestingScheduler thread = new TestingScheduler();
  private final DrainService service = new DrainService(config(), work, node.log, peers, thread);

  /** A workload that the test can observe. */
  private final class FakeWork implements DrainService.Work {
    private final List<String> done = new ArrayList<>();
    private boolean open = true;
    private boolean quiet = true;
    private @Nullable Problem why;

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public boolean pause(Problem reported, long millisMax) {
      assertTrue(service.isDrained(), "the node reports draining before it drains");
      why = reported;
      done.add("pause");
      return quiet;
    }

    @Override
    public void resume() {
      done.add("resume");
    }
  }

  private static NodeConfig config() {
    TreeMap<NodeName, HostPort> members = new TreeMap<>();
    members.put(FakePeers.N1, new HostPort("h", 1));
    return NodeConfigs.of(
        FakePeers.N1, Path.of("unused"), new HostPort("h", 2), new HostPort("h", 1), members, null);
  }

  private static MemberStatus voter(NodeName name, long commitIndex, boolean ready) {
    return voter(name, commitIndex, ready, MemberHealth.UNKNOWN);
  }

  private static MemberStatus voter(
      NodeName name, long commitIndex, boolean ready, MemberHealth health) {
    return new MemberStatus(
        name,
        MemberStatus.Role.VOTER,
        MemberStatus.State.UP,
        "h:1",
        ProcessStatus.UNKNOWN,
        new RaftStatus(null, null, -1, commitIndex, -1, health),
        ready,
        ready ? "" : "draining",
        false);
  }

  @BeforeEach
  void allServe() {
    peers.statuses =
        List.of(
            voter(FakePeers.N1, 9, true),
            voter(FakePeers.N2, 7, true),
            voter(FakePeers.N3, 8, true));
    peers.handover = new LeadershipTransfer.Done(FakePeers.N3);
    service.start();
  }

  private DrainControl.DrainResult done(
      Supplier<CompletableFuture<DrainControl.DrainResult>> change) {
    CompletableFuture<DrainControl.DrainResult> future = change.get();
    thread.passMillis(0);
    return future.join();
  }

  @Test
  void aStoppingNodeRefusesBothChanges() {
    ScheduledExecutorService stopped = Executors.newSingleThreadScheduledExecutor();
    stopped.shutdown();
    DrainService stopping = new DrainService(config(), work, node.log, peers, stopped);
    DrainControl.DrainResult refusal =
        DrainControl.DrainResult.refused(DrainControl.Verdict.NOT_SERVING, "n1 is stopping");
    assertEquals(refusal, stopping.drain(false).resultNow());
    assertEquals(refusal, stopping.resume().resultNow());
  }

  @Test
  void drainingStopsIssuingTransfersLeadershipToTheMostCurrentVoterAndIsReversible() {
    assertEquals(DrainControl.DrainResult.done(""), done(() -> service.drain(false)));
    assertTrue(service.isDrained());
    assertEquals(List.of("pause"), work.done);
    assertEquals(Problem.Code.DRAINING, work.why == null ? null : work.why.code());
    assertEquals(List.of(Optional.of(FakePeers.N3)), peers.drainRequests);

    assertEquals(
        DrainControl.DrainResult.done(""), done(() -> service.drain(false)), "drained already");
    assertEquals(List.of("pause"), work.done);

    assertEquals(DrainControl.DrainResult.done(""), done(service::resume));
    assertFalse(service.isDrained());
    assertEquals(DrainControl.DrainResult.done(""), done(service::resume), "already serving");
    assertEquals(List.of("pause", "resume"), work.done);
  }

  @Test
  void theSuccessorCanWriteTheArchiveAndIsHealthyIfPossible() {
    MemberHealth slow = new MemberHealth(9, true, "", "its disk is slow", 900, Map.of());
    MemberStatus ahead = voter(FakePeers.N3, 8, true, slow);
    peers.statuses = List.of(voter(FakePeers.N2, 7, true), ahead);
    done(() -> service.drain(false));
    peers.statuses =
        List.of(
            voter(FakePeers.N2, 9, true, MemberHealth.UNKNOWN.withArchiveFault("denied")), ahead);
    thread.passMillis(1_000);
    assertEquals(
        List.of(Optional.of(FakePeers.N2), Optional.of(FakePeers.N3)), peers.drainRequests);
  }

  @Test
  void theLastServingNodeIsDrainedOnlyByForce() {
    peers.statuses = List.of(voter(FakePeers.N1, 9, true), voter(FakePeers.N2, 9, false));
    assertEquals(DrainControl.Verdict.LAST_SERVING, done(() -> service.drain(false)).verdict());
    assertFalse(service.isDrained());
    assertEquals(List.of(), work.done);

    DrainControl.DrainResult forced = done(() -> service.drain(true));
    assertEquals(DrainControl.Verdict.DONE, forced.verdict());
    assertTrue(forced.detail().contains("still the leader"), forced.detail());
    assertEquals(List.of(), peers.drainRequests, "never to a drained node");
  }

  @Test
  void aNodeKeepsServingIfTheOtherIsDrainedConcurrently() {
    peers.statusesOnce(peers.statuses);
    peers.statuses = List.of(voter(FakePeers.N1, 9, true), voter(FakePeers.N2, 9, false));
    assertEquals(DrainControl.Verdict.LAST_SERVING, done(() -> service.drain(false)).verdict());
    assertFalse(service.isDrained());
    assertEquals(List.of(), work.done);
  }

  @Test
  void aDrainedNodeThatIsElectedTransfersLeadershipAgain() {
    peers.handover = new LeadershipTransfer.Failed("n3 is behind");
    DrainControl.DrainResult drained = done(() -> service.drain(false));
    assertTrue(drained.detail().contains("n3 is behind"), drained.detail());
    thread.passMillis(1_000);
    assertEquals(2, peers.drainRequests.size());
    done(service::resume);
    thread.passMillis(5_000);
    assertEquals(2, peers.drainRequests.size(), "a serving node may lead");
  }

  @Test
  void aNodeThatIsNotServingYetIsNotDrainedAndATimeoutIsReported() {
    work.open = false;
    assertEquals(DrainControl.Verdict.NOT_SERVING, done(() -> service.drain(true)).verdict());
    work.open = true;
    work.quiet = false;
    assertTrue(done(() -> service.drain(false)).detail().contains("2000 ms"));
  }
}
