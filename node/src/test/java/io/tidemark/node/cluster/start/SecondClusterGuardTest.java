package io.tidemark.node.cluster.start;

import static io.tidemark.node.cluster.exchange.MemberCall.Kind.FROM_LEADER;
import static io.tidemark.node.cluster.exchange.MemberCall.Kind.FROM_MEMBER;
import static io.tidemark.node.cluster.exchange.MemberCall.Kind.PROBE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.MemberCall;
import io.tidemark.node.cluster.formation.ForeignCalls;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node is n1, one of the founders n1, n2 and n3. The other cluster has grown by n4. */
final class SecondClusterGuardTest {

  private static final String OWN = "00000000-0000-4000-8000-000000000001";
  private static final String OTHER = "00000000-0000-4000-8000-000000000002";
  private static final NodeName SELF = new NodeName("n1");
  private static final HostPort ADDRESS = new HostPort("h1", 7400);

  private final SortedMap<NodeName, HostPort> peers =
      new TreeMap<>(
          Map.of(
              SELF,
              ADDRESS,
              new NodeName("n2"),
              new HostPort("h2", 7400),
              new NodeName("n3"),
              new HostPort("h3", 7400)));
  private final List<Fault> faults = new ArrayList<>();
  private long nanos;
  private final ForeignCalls calls = new ForeignCalls(SELF, peers, () -> nanos);

  @TempDir Path root;
  private DataDirectory directory;
  private SecondClusterGuard guard;

  @BeforeEach
  void open() throws StartRefusedException {
    directory = DataDirectory.open(root, SELF);
    NodeConfig config = NodeConfigs.of(SELF, root, new HostPort("h1", 8080), ADDRESS, peers, null);
    guard = new SecondClusterGuard(config, directory, calls, () -> nanos);
  }

  @AfterEach
  void close() throws IOException {
    directory.close();
  }

  @Test
  void anEmptyFounderRemembersACallFromAMemberThatItDoesNotKnow() throws Exception {
    calls.record(new MemberCall(OTHER, "n2", PROBE, ADDRESS));
    guard.listenWhileEmpty();
    assertEquals(Optional.empty(), directory.otherClusterId());

    calls.record(new MemberCall(OTHER, "n4", PROBE, ADDRESS));
    guard.listenWhileEmpty();
    assertEquals(Optional.of(OTHER), directory.otherClusterId());
  }

  @Test
  void onlyATemporaryFounderDoesNotWaitForCalls() throws Exception {
    NodeConfig sole =
        NodeConfigs.of(
            SELF,
            root,
            new HostPort("h1", 8080),
            ADDRESS,
            new TreeMap<>(Map.of(SELF, ADDRESS)),
            null);
    Thread.currentThread().interrupt(); // Ends the first wait.

    new SecondClusterGuard(sole.asTemporary(), directory, calls, () -> nanos).listenWhileEmpty();

    assertThrows(
        InterruptedException.class,
        new SecondClusterGuard(sole, directory, calls, () -> nanos)::listenWhileEmpty);
  }

  @Test
  void aProbeStopsAFounderThatHasNotServedYetAlsoAtItsNextStart() throws Exception {
    form(false);
    calls.record(new MemberCall(OTHER, "n4", PROBE, ADDRESS));

    StartRefusedException refusal =
        assertThrows(StartRefusedException.class, guard::listenBeforeServing);
    assertEquals(StartRefusedException.Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("tidemark member rejoin n1"), refusal.getMessage());
    assertThrows(StartRefusedException.class, guard::requireNoVerdict);
  }

  @Test
  void aFounderWhoseFilesWerePutBackStarts() throws Exception {
    directory.recordOtherCluster(OWN);
    serve(false);
    assertRuns();
    assertEquals(Optional.empty(), directory.otherClusterId());
  }

  @Test
  void callsFromItsOwnClusterNeverStopAFounder() throws Exception {
    calls.record(new MemberCall(OWN, "n4", FROM_LEADER, ADDRESS));
    serve(false);
    callFor(100, new MemberCall(OWN, "n4", FROM_LEADER, ADDRESS));
    assertRuns();
  }

  @Test
  void aYoungClusterHaltsAtTheFirstRaftRequest() throws Exception {
    serve(false);
    callFor(1, new MemberCall(OTHER, "n4", FROM_MEMBER, ADDRESS));
    assertHalted();
  }

  @Test
  void anOlderClusterHaltsOnlyForALeaderThatLasts() throws Exception {
    serve(false);
    pass(3_600);
    callFor(100, new MemberCall(OTHER, "n4", FROM_MEMBER, ADDRESS));
    for (int i = 0; i < 3; i++) {
      callFor(3, new MemberCall(OTHER, "n4", FROM_LEADER, ADDRESS));
      pass(60);
    }
    assertRuns();

    callFor(6, new MemberCall(OTHER, "n4", FROM_LEADER, ADDRESS));
    assertHalted();
  }

  @Test
  void strayCallsDoNotHaltAClusterThatServes() throws Exception {
    serve(false);
    callFor(10, new MemberCall(OTHER, "n4", PROBE, ADDRESS));
    callFor(10, new MemberCall(OTHER, "n4", FROM_LEADER, new HostPort("misrouted", 7400)));
    callFor(10, new MemberCall(OTHER, "n2", FROM_LEADER, ADDRESS));
    assertRuns();
  }

  @Test
  void theOldClusterNeverStopsARestoredOne() throws Exception {
    calls.record(new MemberCall(OTHER, "n4", FROM_LEADER, ADDRESS));
    serve(true);
    callFor(100, new MemberCall(OTHER, "n4", FROM_LEADER, ADDRESS));
    assertRuns();
  }

  @Test
  void aClusterWhoseMembersHaveChangedIsNotHalted() throws Exception {
    serve(false);
    SortedMap<NodeName, HostPort> grown = new TreeMap<>(peers);
    grown.put(new NodeName("n7"), new HostPort("h7", 7400));
    directory.update(identity -> identity.withMembers(grown, Set.of(), 9));
    callFor(100, new MemberCall(OTHER, "n4", FROM_LEADER, ADDRESS));
    assertRuns();
  }

  private void form(boolean restored) throws IOException {
    directory.record(Identity.prepared(OWN, SELF, peers, null).formed());
    guard.raftStarted(() -> restored);
    pass(1);
  }

  private void serve(boolean restored) throws Exception {
    form(restored);
    guard.listenBeforeServing();
    directory.update(identity -> identity.withIncarnation(1));
  }

  private void callFor(int seconds, MemberCall call) {
    for (int i = 0; i < seconds; i++) {
      calls.record(call);
      guard.poll(faults::add);
      pass(1);
    }
  }

  private void pass(int seconds) {
    nanos += TimeUnit.SECONDS.toNanos(seconds);
  }

  private void assertRuns() throws Exception {
    assertEquals(List.of(), faults);
    guard.requireNoVerdict();
  }

  private void assertHalted() {
    assertEquals(List.of(Fault.Cause.REMOVED), faults.stream().map(Fault::cause).toList());
    StartRefusedException refusal =
        assertThrows(StartRefusedException.class, guard::requireNoVerdict);
    assertTrue(refusal.getMessage().contains("IDs may repeat"), refusal.getMessage());
  }
}
