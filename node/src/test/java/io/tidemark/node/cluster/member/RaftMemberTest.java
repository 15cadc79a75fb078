package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestCommands;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.HandlerRegistry;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Three members over real sockets and files. */
@Timeout(120)
@Tag("slow")
class RaftMemberTest {

  private static final long REQUEST_TIMEOUT_MILLIS = 3_000;

  @TempDir Path root;
  private LocalCluster cluster;

  void form(int size) throws Exception {
    cluster = new LocalCluster(root, size);
    cluster.startAll();
  }

  @AfterEach
  void close() {
    cluster.close();
    for (LocalNode node : cluster.nodes) {
      assertEquals(List.of(), List.copyOf(node.faults));
    }
  }

  @Test
  void threeEmptyNodesFormOneClusterThatAcceptsProposalsOnEach() throws Exception {
    form(3);
    String id = cluster.node(1).member().clusterId();
    for (LocalNode node : cluster.nodes) {
      assertEquals(id, node.member().clusterId());
      requireCommits(node);
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() -> node.member().peers().heartbeatClocks().isPresent());
    }
    assertEquals(
        List.of(1L, 2L, 3L),
        cluster.nodes.stream()
            .map(LocalNode::incarnation)
            .map(IncarnationNumber::value)
            .sorted()
            .toList());
  }

  @Test
  void theClusterSurvivesLosingItsLeaderWhichRecoversFromItsDisk() throws Exception {
    form(3);
    LocalNode old = cluster.leader();
    long before = old.incarnation().value();
    old.close();
    LocalNode leader = cluster.leader();
    assertNotEquals(old.name, leader.name);
    for (LocalNode node : cluster.nodes) {
      if (node != old) {
        Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(() -> commits(node));
      }
    }
    old.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(old);
    requireCommits(old);
    assertTrue(old.incarnation().value() > before);
  }

  @Test
  void theClusterRecoversAfterAllNodesStopTogether() throws Exception {
    form(3);
    String id = cluster.node(1).member().clusterId();
    requireCommits(cluster.node(2));
    cluster.close();
    cluster.startAll();
    for (LocalNode node : cluster.nodes) {
      assertEquals(id, node.member().clusterId());
      requireCommits(node);
      assertTrue(node.incarnation().value() > 3);
    }
  }

  @Test
  void aReadPointShowsWhatAnotherNodeHasJustCommitted() throws Exception {
    form(3);
    for (int i = 0; i < 30; i++) {
      LocalNode writer = cluster.node(1 + i % 3);
      LocalNode reader = cluster.node(1 + (i + 1) % 3);
      LogPosition written = requireCommits(writer);
      ReadPoint point = reader.member().readPoint(REQUEST_TIMEOUT_MILLIS).get();
      if (!(point instanceof ReadPoint.Reached(LogPosition applied))) {
        throw new AssertionError(point);
      }
      assertTrue(applied.index() >= written.index(), applied + " after " + written);
      assertTrue(reader.member().read(view -> view.cluster().applied().index()) >= written.index());
    }
  }

  @Test
  void statusIsCollectedFromEveryMemberAndADeadOneCausesNoDelay() throws Exception {
    form(3);
    LocalNode down = cluster.leader();
    down.close();
    LocalNode leader = cluster.leader();
    LocalNode requester =
        cluster.nodes.stream().filter(n -> n != down && n != leader).findFirst().orElseThrow();
    Awaitility.await().until(() -> leader.name.equals(requester.member().leader()));
    List<MemberStatus> statuses = requester.member().peers().statuses(REQUEST_TIMEOUT_MILLIS).get();
    assertEquals(
        List.copyOf(cluster.peers.keySet()), statuses.stream().map(MemberStatus::name).toList());
    for (MemberStatus status : statuses) {
      assertEquals(
          status.name().equals(down.name) ? MemberStatus.State.DOWN : MemberStatus.State.UP,
          status.state());
      assertEquals(MemberStatus.Role.VOTER, status.role());
      if (status.state() == MemberStatus.State.UP) {
        assertEquals(leader.name, status.raft().leader());
        assertEquals(
            status.name().equals(leader.name) ? "leader" : "follower", status.raft().role());
        assertEquals("127.0.0.1:1", status.process().httpAddress());
      }
    }
  }

  @Test
  void membersThatAppliedAnEntryAreReportedImmediately() throws Exception {
    form(3);
    LogPosition written = requireCommits(cluster.leader());
    assertEquals(
        List.copyOf(cluster.peers.keySet()),
        cluster.leader().member().peers().applied(written, REQUEST_TIMEOUT_MILLIS).get());
    LogPosition future = new LogPosition(written.term(), written.index() + 1_000_000);
    assertEquals(List.of(), cluster.node(1).member().peers().applied(future, 200).get());
  }

  @Test
  void aMinorityReportsRefusedOrUnknownAndSoonSeesNoLeader() throws Exception {
    form(3);
    LocalNode left = cluster.node(2);
    cluster.node(1).close();
    cluster.node(3).close();
    Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> left.member().leader() == null);
    assertTrue(left.member().leaderlessSinceNanos() <= System.nanoTime());
    assertInstanceOf(
        Submission.Refused.class, left.submit(new IncarnationCommand.ReportClock()).get());
    assertInstanceOf(ReadPoint.Unreachable.class, left.member().readPoint(500).get());
    cluster.node(1).start().get(60, TimeUnit.SECONDS);
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(() -> commits(left));
    assertEquals(Long.MAX_VALUE, left.member().leaderlessSinceNanos());
  }

  @Test
  void aLeaderWithoutAQuorumStepsDownEvenUnderLoad() throws Exception {
    form(3);
    LocalNode leader = cluster.leader();
    for (LocalNode node : cluster.nodes) {
      if (node != leader) {
        node.close();
      }
    }
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          var _ = leader.submit(new IncarnationCommand.ReportClock());
          return leader.member().leader() == null;
        });
  }

  @Test
  void aLeaderHandsOverToAnotherVoter() throws Exception {
    form(3);
    LocalNode leader = cluster.leader();
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() -> leader.member().leaveLeadership(5_000).get());
    Awaitility.await().until(() -> !leader.name.equals(leader.member().leader()));
    assertTrue(leader.member().leaveLeadership(5_000).get());
  }

  @Test
  void anyMemberCanTransferLeadershipToANamedVoter() throws Exception {
    form(3);
    for (LocalNode next : cluster.nodes) {
      LocalNode requester = cluster.nodes.get((cluster.nodes.indexOf(next) + 1) % 3);
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() ->
              requester
                  .member()
                  .peers()
                  .handOver(Optional.of(next.name), 5_000)
                  .get()
                  .equals(new LeadershipTransfer.Done(next.name)));
      assertEquals(next.name, cluster.leader().name);
    }
    LeadershipTransfer unknown =
        cluster.node(1).member().peers().handOver(Optional.of(new NodeName("n9")), 2_000).get();
    assertInstanceOf(LeadershipTransfer.Failed.class, unknown);
  }

  @Test
  void aLeaderHandsOverToALiveVoter() throws Exception {
    form(3);
    LocalNode leader = cluster.leader();
    LocalNode down = cluster.nodes.stream().filter(n -> n != leader).findFirst().orElseThrow();
    down.close();
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() ->
            leader.member().leaveLeadership(5_000).get()
                && !leader.name.equals(leader.member().leader()));
    assertNotEquals(down.name, cluster.leader().name);
  }

  @Test
  void theClusterAcceptsEntriesAfterATransferToAVoterWithoutAnAppender() throws Exception {
    form(3);
    LocalNode leader = cluster.leader();
    LocalNode next = cluster.nodes.stream().filter(n -> n != leader).findFirst().orElseThrow();
    removeAppender(leader, next.name);
    LeadershipTransfer transfer =
        leader.member().peers().handOver(Optional.of(next.name), 5_000).get();
    String why = assertInstanceOf(LeadershipTransfer.Failed.class, transfer).detail();
    assertTrue(why.contains("the leader steps down"), why);
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(() -> commits(leader));
  }

  /** Does the first half of {@code LeaderStateImpl.restart}. */
  private static void removeAppender(LocalNode leader, NodeName follower) throws Exception {
    Object ratis = field(field(leader.member(), "division"), "division");
    Object state = ((AtomicReference<?>) field(field(ratis, "role"), "leaderState")).get();
    Predicate<LogAppender> chosen =
        sender -> sender.getFollowerId().toString().equals(follower.value());
    ReflectionSupport.invokeMethod(
        state.getClass().getDeclaredMethod("stopAndRemoveSenders", Predicate.class), state, chosen);
  }

  private static Object field(Object owner, String name) throws Exception {
    return ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
        .get();
  }

  @Test
  void anEntryThatIsTooLargeIsRefused() throws Exception {
    form(1);
    Submission submission =
        cluster
            .node(1)
            .submit(TestCommands.registerIncarnation("x".repeat(EntryEncoding.ENTRY_BYTES_MAX)))
            .get();
    assertInstanceOf(Submission.Refused.class, submission);
  }

  @Test
  void aSingleNodeFormsACluster() throws Exception {
    form(1);
    requireCommits(cluster.node(1));
    cluster.close();
    cluster.startAll();
    requireCommits(cluster.node(1));
  }

  private static boolean commits(LocalNode node) throws Exception {
    return node.submit(new IncarnationCommand.ReportClock()).get() instanceof Submission.Committed;
  }

  private static LogPosition requireCommits(LocalNode node) {
    Submission.Committed committed = node.commit(new IncarnationCommand.ReportClock());
    assertEquals(node.incarnation(), committed.replies().getFirst().incarnation());
    return committed.position();
  }

  @Test
  void trafficLeavesOutAnOlderMemberThatDoesNotKnowTheRequest() throws Exception {
    form(3);
    LocalNode old = cluster.node(3);
    old.close();
    TestPorts.awaitFree(old.config.raft().port());
    Set<String> unknown = ConcurrentHashMap.newKeySet();
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", old.config.raft().port()))
            .fallbackHandlerRegistry(
                new HandlerRegistry() {
                  @Override
                  public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                      String method, @Nullable String authority) {
                    unknown.add(method.toLowerCase(Locale.ROOT));
                    return null;
                  }
                })
            .build()
            .start();
    try {
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .untilAsserted(() -> {
            List<NodeTraffic> nodes =
                cluster.node(1).member().peers().traffic(REQUEST_TIMEOUT_MILLIS).get();
            assertEquals(List.of("n1", "n2"), nodes.stream().map(NodeTraffic::name).toList());
            assertTrue(
                unknown.stream().anyMatch(method -> method.contains("traffic")), unknown::toString);
          });
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }
}
