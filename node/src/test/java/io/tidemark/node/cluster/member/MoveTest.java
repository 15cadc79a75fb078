package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberChange.Action;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Move;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.Submission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members that get new addresses, over real sockets and files. */
@Timeout(240)
@Tag("slow")
class MoveTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N3 = new NodeName("n3");

  @TempDir Path root;
  private LocalCluster cluster;

  @AfterEach
  void close() {
    cluster.close();
    cluster.nodes.forEach(node -> assertEquals(List.of(), List.copyOf(node.faults)));
  }

  @Test
  void oneNodeMovesWhileTheOthersRunAndItsOldDirectoryStaysOut() throws Exception {
    form(3);
    SortedMap<NodeName, HostPort> moved = withNewAddresses(N3);
    cluster.node(3).close();
    Path before = copyOf(N3);
    String refusal = refusal(node(N3, moved, Move.NONE));
    assertTrue(refusal.contains("tidemark member move n3 " + moved.get(N3)), refusal);
    assertTrue(refusal.contains("--move cluster"), refusal);

    LocalNode mover = node(N3, moved, Move.NODE);
    startUntil(mover, "waits to be moved");
    change(Action.REMOVE, null);
    mover.close();
    startUntil(mover, "waits to be moved");
    change(Action.ADD, moved.get(N3));
    cluster.awaitRegistered(mover);

    // Each of the others must reach it, as candidate and as leader, with stale settings too.
    for (LocalNode other : List.of(cluster.node(1), cluster.node(2))) {
      other.close();
      awaitCommit(mover);
      other.start().get();
      cluster.awaitRegistered(other);
    }
    awaitAddresses(moved);
    String stale = refusal(node(N3, before, cluster.peers, Move.NONE));
    assertTrue(stale.contains("has moved to " + moved.get(N3)), stale);
  }

  @Test
  void aFollowerThatNeverRestartedWinsAnElectionWithTheMovedNodesVote() throws Exception {
    form(3);
    SortedMap<NodeName, HostPort> moved = withNewAddresses(N3);
    cluster.node(3).close();
    LocalNode mover = node(N3, moved, Move.NODE);
    change(Action.REMOVE, null);
    // A silent old address delays the start, so the leader's requests arrive in the middle of it.
    int oldPort = cluster.peers.get(N3).port();
    try (var _ = new ServerSocket(oldPort, 50, InetAddress.getLoopbackAddress())) {
      var _ = mover.start();
      change(Action.ADD, moved.get(N3));
    }
    cluster.awaitRegistered(mover);

    // The moved node misses an entry, so only the remaining follower can win.
    mover.close();
    LocalNode leader = cluster.leader();
    awaitCommit(leader);
    leader.close();
    mover.start().get();
    cluster.awaitRegistered(mover);
    assertEquals(leader.name.equals(N1) ? N2 : N1, cluster.leader().name);
  }

  @Test
  void aCopyDoesNotMoveWhileItsOriginalRuns() throws Exception {
    form(3);
    cluster.node(3).close();
    Path copy = copyOf(N3);
    cluster.node(3).start().get();

    for (Move move : List.of(Move.NODE, Move.CLUSTER)) {
      SortedMap<NodeName, HostPort> peers =
          move == Move.NODE ? withNewAddresses(N3) : withNewAddresses(N1, N2, N3);
      String refusal = refusal(node(N3, copy, peers, move));
      assertTrue(refusal.contains("is already running"), refusal);
    }
    cluster.node(3).close();
    String others = refusal(node(N3, copy, withNewAddresses(N1, N2, N3), Move.CLUSTER));
    assertTrue(others.contains("still responds at its old address"), others);
    String partial = refusal(node(N3, copy, withNewAddresses(N2, N3), Move.CLUSTER));
    assertTrue(partial.contains("node n1 stays at"), partial);
  }

  @Test
  void aNodeThatWasInterruptedWhileDiscardingItsOldLogResumes() throws Exception {
    form(3);
    SortedMap<NodeName, HostPort> moved = withNewAddresses(N3);
    cluster.node(3).close();
    change(Action.REMOVE, null);
    var state = cluster.leader().member().read(view -> view.cluster());
    try (DataDirectory directory = DataDirectory.open(root.resolve("n3"), N3)) {
      directory.record(
          Identity.joining(
              state.clusterId(),
              N3,
              MembershipWatch.addresses(state.members()),
              Set.of(),
              state.members().index()));
      Files.delete(directory.raft().resolve(state.clusterId()).resolve("current/raft-meta"));
    }
    LocalNode mover = node(N3, moved, Move.NODE);
    mover.start().get();
    change(Action.ADD, moved.get(N3));
    cluster.awaitRegistered(mover);
  }

  @Test
  void theClusterMovesOnlyWithAllMembersAndKeepsItsState() throws Exception {
    form(3);
    long incarnations = cluster.leader().member().read(view -> view.cluster().nextIncarnation());
    cluster.close();
    SortedMap<NodeName, HostPort> moved = withNewAddresses(N1, N2, N3);

    // A majority is not enough, neither with the full list nor with a shorter one.
    LocalNode first = node(N1, moved, Move.CLUSTER);
    LocalNode second = node(N2, moved, Move.CLUSTER);
    var _ = first.start();
    startUntil(second, "start [n3] with --move cluster");
    LocalNode omitting = node(N3, moved.tailMap(N2), Move.CLUSTER);
    startUntil(omitting, "without its members [n1]");
    omitting.close();
    assertFalse(first.isRunning() || second.isRunning() || Files.exists(addressFile(N1)));

    LocalNode third = node(N3, moved, Move.CLUSTER);
    var _ = third.start();
    List.of(first, second, third).forEach(cluster::awaitRegistered);
    assertTrue(third.incarnation().value() >= incarnations);
    awaitAddresses(moved);

    cluster.close();
    String back = refusal(node(N1, cluster.peers, Move.NONE));
    assertTrue(back.contains("where node n1 is at " + moved.get(N1)), back);
    LocalNode restarted = node(N1, moved, Move.NONE);
    var _ = restarted.start();
    var _ = node(N2, moved, Move.NONE).start();
    cluster.awaitRegistered(restarted);
  }

  @Test
  void aNodeThatCommittedBeforeACrashWaitsForTheOthersAndResumes() throws Exception {
    form(3);
    cluster.close();
    SortedMap<NodeName, HostPort> moved = withNewAddresses(N1, N2, N3);
    try (DataDirectory directory = DataDirectory.open(root.resolve("n1"), N1)) {
      long index = directory.identity().orElseThrow().members().index();
      AddressBook.open(directory.addresses()).begin(cluster.peers, moved, index);
    }
    String back = refusal(node(N1, cluster.peers, Move.NONE));
    assertTrue(back.contains("where node n1 is at " + moved.get(N1)), back);

    LocalNode first = node(N1, moved, Move.NONE);
    startUntil(first, "waits for [n2, n3] to move too");
    var _ = node(N2, moved, Move.CLUSTER).start();
    var _ = node(N3, moved, Move.CLUSTER).start();
    await(() -> cluster.nodes.stream().filter(LocalNode::isRunning).count() == 3);
    cluster.awaitRegistered(first);
    awaitAddresses(moved);
  }

  @Test
  void aSingleNodeMovesAndMovesBack() throws Exception {
    form(1);
    for (SortedMap<NodeName, HostPort> peers : List.of(withNewAddresses(N1), cluster.peers)) {
      cluster.close();
      LocalNode node = node(N1, peers, Move.CLUSTER);
      node.start().get();
      cluster.awaitRegistered(node);
      awaitAddresses(peers);
    }
  }

  private void form(int size) throws Exception {
    cluster = new LocalCluster(root, size);
    cluster.startAll();
  }

  private SortedMap<NodeName, HostPort> withNewAddresses(NodeName... names) {
    SortedMap<NodeName, HostPort> peers = new TreeMap<>(cluster.peers);
    for (NodeName name : names) {
      peers.put(name, new HostPort("127.0.0.1", TestPorts.next()));
    }
    return peers;
  }

  private LocalNode node(NodeName name, Map<NodeName, HostPort> peers, Move move) {
    return node(name, root.resolve(name.value()), peers, move);
  }

  private LocalNode node(NodeName name, Path directory, Map<NodeName, HostPort> peers, Move move) {
    LocalNode node = new LocalNode(name, directory, peers);
    node.config = NodeConfigs.with(node.config, "move", move);
    cluster.nodes.add(node);
    return node;
  }

  private Path copyOf(NodeName name) throws IOException {
    Path from = root.resolve(name.value());
    Path to = root.resolve(name + "-copy");
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
    return to;
  }

  private Path addressFile(NodeName name) {
    return root.resolve(name.value()).resolve("addresses");
  }

  private static String refusal(LocalNode node) {
    ExecutionException thrown = assertThrows(ExecutionException.class, () -> node.start().get());
    return assertInstanceOf(StartRefusedException.class, thrown.getCause()).getMessage();
  }

  private static void startUntil(LocalNode node, String waitsFor) {
    node.waitingFor = "";
    var _ = node.start();
    await(() -> node.waitingFor.contains(waitsFor));
  }

  /** Changes the membership of n3, and retries as the command line does. */
  private void change(Action action, @Nullable HostPort address) {
    MemberChange change = new MemberChange(action, N3, address, null, MemberChange.ANY_INDEX);
    await(() -> {
      MemberChange.Result result = cluster.leader().member().roster().change(change, 5_000).get();
      assertNotEquals(Verdict.UNFIT, result.verdict(), result::detail);
      return result.verdict() == Verdict.DONE;
    });
  }

  /** Waits until every running node has applied the addresses and has no move pending. */
  private void awaitAddresses(SortedMap<NodeName, HostPort> expected) {
    for (LocalNode node : cluster.nodes.stream().filter(LocalNode::isRunning).toList()) {
      await(() ->
          node.member()
                  .read(view -> MembershipWatch.addresses(view.cluster().members()))
                  .equals(expected)
              && AddressBook.open(addressFile(node.name)).pending() == null);
    }
  }

  private static void awaitCommit(LocalNode node) {
    await(() ->
        node.submit(new IncarnationCommand.ReportClock()).get() instanceof Submission.Committed);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .pollInterval(Duration.ofMillis(20))
        .until(condition);
  }
}
