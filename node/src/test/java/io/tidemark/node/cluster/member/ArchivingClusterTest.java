package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Fence;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.cluster.leadership.Reason;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberChange.Action;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.cluster.process.LiveStores;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.Undecided;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.Archiver;
import io.tidemark.node.recovery.archive.restore.ArchiveRestore;
import io.tidemark.node.recovery.archive.restore.ReplayReport;
import io.tidemark.node.recovery.archive.restore.RestoreClock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import io.tidemark.snapshot.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ArchivingClusterTest {
  private static final Command GATED = new IncarnationCommand.ReportClock();

  private final InMemoryStore store = new InMemoryStore();
  private final Map<NodeName, InMemoryStore> clients = new HashMap<>();

  @TempDir private Path root;

  private record Place(String address, InMemoryStore open) implements ArchiveLocation {}

  @Test
  void aRollingRestartNeedsNoNewBaseAndEveryReplyIsArchived() throws Exception {
    try (LocalCluster cluster = cluster(3)) {
      startInSync(cluster);
      for (int i = 0; i < 2; i++) {
        LocalNode leader = cluster.leader();
        leader.member().leaveLeadership(2_000).join();
        restart(cluster, leader);
        long index = commit(leader, GATED);
        assertTrue(replay(leader).cluster().applied().index() >= index);
      }
      assertEquals(1, store.keys(ArchiveKeys.BASES).size());
      await(() -> store.keys(ArchiveKeys.PROBES).isEmpty());
      cluster.nodes.forEach(node -> assertEquals(List.of(), List.copyOf(node.faults)));
    }
  }

  @Test
  void aLeaderThatAloneCannotWriteHandsOver() throws Exception {
    try (LocalCluster cluster = cluster(3)) {
      startInSync(cluster);
      LocalNode cutOff = cluster.leader();
      clientOf(cutOff).goDown();

      commit(cutOff, GATED);

      assertNotEquals(cutOff.name, cluster.leader().name);
      assertEquals(1, cutOff.member().leadershipService().moves(Reason.ARCHIVE));
      assertFalse(cluster.leader().member().archive().canWrite(cutOff.name).join());
      assertEquals(cluster.leader().name.value(), cutOff.member().archive().status().node());

      LocalNode leader = cluster.leader();
      Archiver archiver = leader.member().archive();
      assertTrue(archiver.isSync());
      commit(leader, new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true));
      await(() -> !archiver.isSync());
      assertFalse(archiver.canWrite(cutOff.name).join());
    }
  }

  @Test
  void anOutageRefusesEntriesButAllowsARestartAndForce() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = startInSync(cluster);
      clientOf(node).goDown();
      Submission held = node.member().submit(node.entry(GATED), 1_500).join();
      String detail = assertInstanceOf(Submission.Unknown.class, held).detail();
      assertEquals(Problem.Code.ARCHIVE_UNAVAILABLE, Undecided.codeOf(detail));
      assertInstanceOf(Submission.Refused.class, node.submit(GATED).join());
      assertEquals("the store is down", status(node).error());
      assertTrue(status(node).lagMillis() > 1_000);

      restart(cluster, node);
      await(() -> node.member().archive().history().doubt() != null);
      assertInstanceOf(Submission.Refused.class, node.submit(GATED).join());

      commit(node, new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true));
      long index = commit(node, GATED);
      clientOf(node).heal();
      await(() -> status(node).archivedIndex() >= index);
      assertEquals(ArchiveMode.ASYNC, replay(node).mode());
      assertEquals(1, store.keys(ArchiveKeys.BASES).size());

      long last = commit(node, GATED);
      node.close();
      assertTrue(replay(node).cluster().applied().index() >= last);
    }
  }

  @Test
  void aNodeWithoutALocationStillHoldsItsReplies() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = startInSync(cluster);
      node.config = new LocalNode(node.name, node.config.dataDir(), cluster.peers).config;
      restart(cluster, node);

      assertInstanceOf(
          Submission.Unknown.class, node.member().submit(node.entry(GATED), 300).join());
      await(() -> String.valueOf(status(node).error()).contains("--archive"));
    }
  }

  @Test
  void aDisabledArchiveContinuesWithANewBaseUntilItIsFenced() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = startInSync(cluster);
      commit(node, new ArchiveCommand.SetMode(ArchiveMode.OFF, false));
      await(() -> node.member().read(ArchiveRecord::modeOf) == ArchiveMode.OFF);
      assertEquals(ReplayReport.Exactness.CHANGING, replay(node).exactness());

      enableSync(node);
      assertEquals(2, store.keys(ArchiveKeys.BASES).size());
      long fence = replay(node).lastSegment() + 1;
      assertTrue(
          store.putIfAbsent(
              ArchiveKeys.segment(fence), new Fence(fence, ChainLink.NO_HASH).encode()));

      assertInstanceOf(
          Submission.Unknown.class, node.member().submit(node.entry(GATED), 500).join());
      await(() -> !node.faults.isEmpty());
      assertTrue(node.faults.element().detail().contains("has fenced this cluster"));
    }
  }

  @Test
  void aKeyChangeStartsABaseAndTheFormerKeyStaysListed() throws Exception {
    MasterKey former = MasterKey.generate();
    MasterKey next = MasterKey.generate();
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = cluster.node(1);
      node.masterKeys = () -> List.of(former, next);
      node.stores = new LiveStores(64 << 20);
      startInSync(cluster);
      WrappedKey key =
          node.member().read(view -> Objects.requireNonNull(EncryptionRecord.of(view)).key());

      long index =
          commit(
              node,
              new EncryptionCommand.ChangeKey(
                  1, node.masterKeys.unwrap(key).wrappedBy(next).wrapped()));

      await(() -> Objects.requireNonNull(status(node).base()).index() >= index);
      assertEquals(next.id(), replay(node).base().masterKeyId());
      restart(cluster, node);
      await(() -> status(node).archivedIndex() >= 0);
      assertEquals(Set.of(former.id(), next.id()), Set.copyOf(status(node).masterKeys()));
      assertFalse(status(node).plaintext());
    }
  }

  @Test
  void aMissingObjectOrARepeatedSettingStartsANewBase() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = startInSync(cluster);
      long before = commit(node, GATED);
      store.delete(ArchiveKeys.segment(1));
      restart(cluster, node);

      await(() -> {
        ArchiveStatus.Base base = status(node).base();
        return base != null && base.index() > before;
      });
      long index = commit(node, GATED);
      assertTrue(replay(node).cluster().applied().index() >= index);
      assertEquals(ArchiveKeys.segment(1) + " is missing", status(node).damage());

      long requested = commit(node, new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
      await(() -> Objects.requireNonNull(status(node).base()).index() >= requested);
    }
  }

  @Test
  void enablingRefusesALocationThatIsNotShared() throws Exception {
    try (LocalCluster cluster = cluster(2)) {
      cluster.node(2).config =
          NodeConfigs.with(cluster.node(2).config, "archive", new InMemoryStore());
      cluster.startAll();
      assertUnfit(cluster.node(1), "different objects");
    }
  }

  @Test
  void enablingRefusesAStoreThatIsDownOrNotAtomicOrInUse() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      cluster.startAll();
      LocalNode node = cluster.node(1);
      clientOf(node).goDown();
      assertUnfit(node, "the store is down");

      Semaphore turn = new Semaphore(1);
      clientOf(node)
          .before((operation, key) -> {
            turn.acquireUninterruptibly();
            if (operation == Operation.PUT) {
              store.delete(key);
            }
          });
      clientOf(node).after((_, _) -> turn.release());
      assertUnfit(node, "several concurrent puts");

      clientOf(node).heal();
      store.overwrite(ArchiveKeys.segment(1), new byte[1]);
      assertUnfit(node, "choose an empty one");
    }
  }

  @Test
  void aLeaderNeitherContinuesACopyNorHaltsAtAFenceInIt() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode node = startInSync(cluster);
      node.close();
      InMemoryStore copy = new InMemoryStore();
      for (String key : store.keys(ArchiveKeys.SEGMENTS)) {
        copy.overwrite(key, store.get(key).orElseThrow());
      }
      long fence = replay(node).lastSegment() + 1;
      copy.overwrite(ArchiveKeys.segment(fence), new Fence(fence, ChainLink.NO_HASH).encode());

      node.config = NodeConfigs.with(node.config, "archive", new Place("copy", copy));
      restart(cluster, node);
      await(() -> String.valueOf(status(node).error()).contains("may be a copy"));
      assertInstanceOf(Submission.Refused.class, node.submit(GATED).join());

      node.config = NodeConfigs.with(node.config, "archive", clientOf(node));
      restart(cluster, node);
      commit(node, GATED);
      assertEquals(List.of(), List.copyOf(node.faults));
    }
  }

  @Test
  void aLaterLocationIsRecordedOnlyIfItIsTheSameStorage() throws Exception {
    try (LocalCluster cluster = cluster(3)) {
      startInSync(cluster);
      LocalNode alias = cluster.node(2);
      LocalNode stray = cluster.node(3);
      alias.config = NodeConfigs.with(alias.config, "archive", new Place("alias", store));
      stray.config =
          NodeConfigs.with(stray.config, "archive", new Place("other", new InMemoryStore()));
      restart(cluster, alias);
      restart(cluster, stray);

      Archiver archiver = cluster.node(1).member().archive();
      await(() -> archiver.history().strayVoters().equals(List.of("n3")));
      await(() -> archiver.canWrite(alias.name).join());
      assertFalse(archiver.canWrite(stray.name).join());
      await(() ->
          alias.member().peers().statuses(1_000).join().stream()
              .anyMatch(member ->
                  member.name().equals(stray.name)
                      && member.raft().health().archiveFault().contains("may be a copy")));
    }
  }

  @Test
  void aNodeWithoutTheArchiveMayListenButNotVote() throws Exception {
    try (LocalCluster cluster = cluster(1)) {
      LocalNode leader = startInSync(cluster);
      NodeName name = new NodeName("n2");
      Map<NodeName, HostPort> peers = new HashMap<>(cluster.peers);
      peers.put(name, new HostPort("127.0.0.1", TestPorts.next()));
      LocalNode node = new LocalNode(name, root.resolve("n2"), peers, leader.member().clusterId());
      cluster.nodes.add(node);
      var _ = node.start();

      await(() -> change(leader, Action.ADD, node).detail().contains("no archive location"));
      await(() -> change(leader, Action.ADD_LISTENER, node).verdict() == Verdict.DONE);
      await(() -> change(leader, Action.PROMOTE, node).detail().contains("no archive location"));
      await(() -> node.member().archive().localFault().isEmpty());

      node.config = NodeConfigs.with(node.config, "archive", clientOf(node));
      restart(cluster, node);
      await(() -> change(leader, Action.PROMOTE, node).verdict() == Verdict.DONE);
    }
  }

  private static MemberChange.Result change(LocalNode leader, Action action, LocalNode node) {
    HostPort address = action == Action.PROMOTE ? null : node.config.raft();
    return leader
        .member()
        .roster()
        .change(new MemberChange(action, node.name, address, null, MemberChange.ANY_INDEX), 5_000)
        .join();
  }

  private LocalCluster cluster(int size) {
    LocalCluster cluster = new LocalCluster(root, size);
    cluster.nodes.forEach(
        node -> node.config = NodeConfigs.with(node.config, "archive", clientOf(node)));
    return cluster;
  }

  private InMemoryStore clientOf(LocalNode node) {
    return clients.computeIfAbsent(node.name, _ -> store.newClient());
  }

  private static LocalNode startInSync(LocalCluster cluster) throws Exception {
    cluster.startAll();
    enableSync(cluster.node(1));
    return cluster.node(1);
  }

  private static void enableSync(LocalNode node) {
    long index = commit(node, new ArchiveCommand.Enable(node.member().archive().prepare()));
    await(() -> status(node).archivedIndex() >= index);
    commit(node, new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
  }

  private static void restart(LocalCluster cluster, LocalNode node) {
    node.close();
    node.start().join();
    cluster.awaitRegistered(node);
  }

  /** Repeats a command until it gets a reply, and returns the index of its entry. */
  private static long commit(LocalNode node, Command command) {
    Submission.Committed committed =
        (Submission.Committed)
            patiently()
                .until(() -> node.submit(command).join(), Submission.Committed.class::isInstance);
    Outcome outcome = committed.replies().getFirst().outcome();
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
    return committed.position().index();
  }

  private static ArchiveStatus status(LocalNode node) {
    return node.member().archive().status();
  }

  private ReplayReport replay(LocalNode node) throws IOException {
    return new ArchiveRestore(store, node.masterKeys, Progress.NONE, RestoreClock.ofMachine())
        .verify(root);
  }

  private static void assertUnfit(LocalNode node, String reason) {
    Problem problem =
        assertThrows(ProblemException.class, node.member().archive()::prepare).problem();
    assertEquals(Problem.Code.ARCHIVE_CONFLICT, problem.code());
    assertTrue(problem.detail().contains(reason), problem.detail());
  }

  private static void await(Callable<Boolean> condition) {
    patiently().ignoreException(ProblemException.class).until(condition);
  }

  private static ConditionFactory patiently() {
    return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
  }
}
