package io.tidemark.node.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.DrainListener;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DrainServiceTest {

  private final FakeLeadership leadership = new FakeLeadership();
  private final FakePeers peers = new FakePeers();
  private final FakeWork work = new FakeWork();
  private final TestingScheduler thread = new TestingScheduler();
  private final DrainService service = new DrainService(config(), work, leadership, peers, thread);

  private final class FakeLeadership implements DrainListener {
    private CompletableFuture<Void> replaced = CompletableFuture.completedFuture(null);

    @Override
    public CompletableFuture<Void> drained() {
      work.done.add("give up leadership");
      return replaced;
    }

    @Override
    public void resumed() {
      work.done.add("allow leadership");
    }
  }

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
    return new MemberStatus(
        name,
        MemberStatus.Role.VOTER,
        MemberStatus.State.UP,
        "h:1",
        ProcessStatus.UNKNOWN,
        new RaftStatus(null, null, -1, commitIndex, -1, MemberHealth.UNKNOWN),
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
    DrainService stopping = new DrainService(config(), work, leadership, peers, stopped);
    DrainControl.DrainResult refusal =
        DrainControl.DrainResult.refused(DrainControl.Verdict.NOT_SERVING, "n1 is stopping");
    assertEquals(refusal, stopping.drain(false).resultNow());
    assertEquals(refusal, stopping.resume().resultNow());
  }

  @Test
  void drainingStopsIssuingThenGivesUpLeadershipAndIsReversible() {
    assertEquals(DrainControl.DrainResult.done(""), done(() -> service.drain(false)));
    assertTrue(service.isDrained());
    assertEquals(List.of("pause", "give up leadership"), work.done);
    assertEquals(Problem.Code.DRAINING, work.why == null ? null : work.why.code());

    assertEquals(
        DrainControl.DrainResult.done(""), done(() -> service.drain(false)), "drained already");
    assertEquals(List.of("pause", "give up leadership"), work.done);

    assertEquals(DrainControl.DrainResult.done(""), done(service::resume));
    assertFalse(service.isDrained());
    assertEquals(DrainControl.DrainResult.done(""), done(service::resume), "already serving");
    assertEquals(List.of("pause", "give up leadership", "resume", "allow leadership"), work.done);
  }

  @Test
  void theLastServingNodeIsDrainedOnlyByForce() {
    peers.statuses = List.of(voter(FakePeers.N1, 9, true), voter(FakePeers.N2, 9, false));
    assertEquals(DrainControl.Verdict.LAST_SERVING, done(() -> service.drain(false)).verdict());
    assertFalse(service.isDrained());
    assertEquals(List.of(), work.done);

    leadership.replaced = new CompletableFuture<>();
    DrainControl.DrainResult forced = done(() -> service.drain(true));
    assertEquals(DrainControl.Verdict.DONE, forced.verdict());
    assertTrue(forced.detail().contains("still the leader"), forced.detail());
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
  void aLeaderThatIsNotReplacedInTimeIsDrainedWithAWarning() {
    leadership.replaced = new CompletableFuture<>();
    DrainControl.DrainResult drained = done(() -> service.drain(false));
    assertEquals(DrainControl.Verdict.DONE, drained.verdict());
    assertTrue(drained.detail().contains("until another voter can take over"), drained.detail());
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
