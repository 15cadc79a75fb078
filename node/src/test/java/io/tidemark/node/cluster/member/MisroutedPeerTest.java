package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.network.PortForward;
import io.tidemark.node.cluster.exchange.Applied;
import io.tidemark.node.cluster.exchange.ExchangeServer;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.Submission;
import io.tidemark.replica.RaftEvents;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real clusters without TLS, in which the address of a stopped member leads to another node. */
@Timeout(180)
@Tag("slow")
class MisroutedPeerTest {

  @TempDir Path root;

  private final List<AutoCloseable> open = new ArrayList<>();
  private final AtomicInteger mismatches = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : open) {
      resource.close();
    }
  }

  @Test
  void aMemberThatIsReachedAtTwoAddressesCountsOnce() throws Exception {
    LocalCluster cluster = start("a", 5);
    LocalNode first = cluster.node(1);
    makeLeader(cluster, first);
    PortForward forward = redirect(cluster.node(5), cluster.node(2));
    await(() -> mismatches.get() > 0);
    assertEquals(names("n1", "n2", "n3", "n4"), confirmedBy(first));
    assertEquals(
        MemberStatus.State.DOWN, first.member().peers().statuses(5_000).join().getLast().state());

    cluster.node(3).close();
    cluster.node(4).close();
    assertNoQuorum(cluster, first);

    // Nor does the second address help a node through its start check.
    first.close();
    var _ = first.start();
    await(() -> first.waitingFor.contains("1 of 4 other members responded: [n2]"));

    // Once the address is right again, the member that belongs there is found.
    forward.close();
    cluster.node(5).start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(cluster.node(5));
    cluster.awaitRegistered(first);
    await(() -> confirmedBy(cluster.node(2)).equals(names("n1", "n2", "n5")));
  }

  @Test
  void aNodeThatReachesItselfIsNotAMajority() throws Exception {
    LocalCluster cluster = start("a", 3);
    LocalNode first = cluster.node(1);
    makeLeader(cluster, first);
    redirect(cluster.node(3), first);
    await(() -> mismatches.get() > 0);
    cluster.node(2).close();
    assertNoQuorum(cluster, first);
    assertEquals(names("n1"), confirmedBy(first));
  }

  @Test
  void aNamesakeInAnotherClusterNeitherCountsNorPreventsAStart() throws Exception {
    LocalCluster cluster = start("a", 3);
    LocalCluster other = start("b", 3);
    redirect(cluster.node(3), other.node(3));
    LocalNode first = cluster.node(1);
    first.close();
    first.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(first);
    makeLeader(cluster, first);
    assertEquals(names("n1", "n2"), confirmedBy(first));
    cluster.node(2).close();
    assertNoQuorum(cluster, first);
    other.awaitRegistered(other.node(3));
  }

  @Test
  void theRemovedProcessOfANameThatRejoinedDoesNotCount() throws Exception {
    LocalCluster cluster = start("a", 3);
    LocalNode first = cluster.node(1);
    makeLeader(cluster, first);
    String clusterId = first.member().clusterId();
    LocalNode lost = cluster.node(3);
    lost.close();
    change(first, MemberChange.Action.REMOVE, lost.name, null);
    LocalNode restarted = new LocalNode(lost.name, root.resolve("again"), cluster.peers, clusterId);
    open.add(restarted);
    var _ = restarted.start();
    change(first, MemberChange.Action.ADD, restarted.name, restarted.config.raft());
    cluster.awaitRegistered(restarted);
    await(() -> confirmedBy(first).equals(names("n1", "n2", "n3")));
    restarted.close();

    PeerIdentity removed = new PeerIdentity(lost.name, () -> {});
    removed.setCluster(clusterId);
    removed.setRaft(new StartedAtFormation());
    open.add(
        ExchangeServer.start(
            lost.config.raft(),
            confirmingEverything(),
            new PeerTransport(PeerTls.OFF, InstantSource.system()),
            removed));
    await(() -> confirmedBy(first).equals(names("n1", "n2")) && mismatches.get() > 0);
  }

  private record StartedAtFormation() implements PeerIdentity.Raft {
    @Override
    public long startedAtIndex() {
      return -1;
    }

    @Override
    public long admittedAtIndex(String node) {
      return -1;
    }

    @Override
    public void reconnect(String node) {}
  }

  private static PeerExchange confirmingEverything() {
    return (PeerExchange)
        Proxy.newProxyInstance(
            PeerExchange.class.getClassLoader(),
            new Class<?>[] {PeerExchange.class},
            (_, method, _) ->
                method.getName().equals("applied")
                    ? CompletableFuture.completedFuture(new Applied.Response(true, 0))
                    : new CompletableFuture<>());
  }

  private static void change(
      LocalNode via, MemberChange.Action action, NodeName node, HostPort address) {
    MemberChange change = new MemberChange(action, node, address, null, MemberChange.ANY_INDEX);
    await(() ->
        via.member().roster().change(change, 30_000).join().verdict() == MemberChange.Verdict.DONE);
  }

  private void assertNoQuorum(LocalCluster cluster, LocalNode leader) {
    var read = leader.member().readPoint(5_000);
    assertFalse(
        leader.submit(new IncarnationCommand.ReportClock()).join() instanceof Submission.Committed);
    assertInstanceOf(ReadPoint.Unreachable.class, read.join());
    await(() -> cluster.leaderNow().isEmpty());
  }

  private LocalCluster start(String directory, int size) throws Exception {
    LocalCluster cluster = new LocalCluster(root.resolve(directory), size);
    open.add(cluster);
    cluster.node(1).events =
        new RaftEvents() {
          @Override
          public void peerMismatch() {
            mismatches.incrementAndGet();
          }
        };
    cluster.startAll();
    return cluster;
  }

  private static void makeLeader(LocalCluster cluster, LocalNode node) {
    await(() -> {
      node.member().peers().handOver(Optional.of(node.name), 5_000).join();
      return cluster.leaderNow().equals(Optional.of(node));
    });
  }

  private PortForward redirect(LocalNode stopped, LocalNode target) {
    stopped.close();
    PortForward forward =
        new PortForward(stopped.config.raft().port(), target.config.raft().port());
    open.add(forward);
    return forward;
  }

  /** What {@code in_force_on} reports. */
  private static List<NodeName> confirmedBy(LocalNode node) {
    return node.member().peers().applied(new LogPosition(0, 0), 5_000).join();
  }

  private static List<NodeName> names(String... names) {
    return List.of(names).stream().map(NodeName::new).toList();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(condition);
  }
}
