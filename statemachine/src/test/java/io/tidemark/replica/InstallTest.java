package io.tidemark.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault.Cause;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.replica.disk.DurableFiles;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.disk.StoredLog;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower that is behind the leader's log is sent a snapshot. */
@Tag("slow")
@Isolated("Ratis' code injection applies to every server in the JVM")
class InstallTest {

  /** {@code RaftServerImpl.INSTALL_SNAPSHOT}: Ratis's code injection point before each chunk. */
  private static final String INSTALL = "RaftServerImpl.installSnapshot";

  @TempDir Path home;

  @Test
  void aFollowerBehindAPurgedLogInstallsASnapshotAndConverges() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      AtomicBoolean done = new AtomicBoolean();
      behind.start(cluster.group());
      // Not in the common pool: Ratis appends there, and on two cores it has one thread.
      FutureTask<Long> reader = new FutureTask<>(() -> readUntil(behind, done));
      Thread.ofPlatform().daemon().start(reader);
      cluster.awaitEqual();
      done.set(true);

      List<Long> replaced =
          behind.listener().replaced().stream().map(c -> c.applied().index()).toList();
      assertEquals(
          2, replaced.size(), "expected one installation to start and finish: " + replaced);
      assertTrue(replaced.getLast() > 20, "not installed: " + replaced);
      assertTrue(reader.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS) > 20);
      assertEquals(1, liveStoresOf(behind), "the replaced store is still there");
      // The received snapshot is also accepted at the next start.
      behind.stop();
      cluster.register(100, 1);
      behind.start(cluster.group());
      cluster.awaitEqual();
      assertEquals(List.of(), behind.faults().all());
      assertTrue(behind.machine().latestSnapshot().index() >= replaced.getLast());
    }
  }

  @Test
  void aFollowerThatCrashesRightAfterTheRenameRejoinsWithTheNewConfiguration() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      Path current = behind.division().getRaftStorage().getStorageDir().getCurrentDir().toPath();
      fallBehind(cluster, behind);
      Member former = cluster.leader();
      former.stop();
      former.start(cluster.group()); // Each term begins with a configuration entry.
      fallBehindFurther(cluster, behind);
      long configuration = cluster.leader().division().getRaftConf().getLogEntryIndex();
      Path beforeRename = Files.createDirectory(home.resolve("before-rename"));
      AtomicBoolean copied = new AtomicBoolean();
      CodeInjectionForTesting.put(
          INSTALL,
          (_, _, arguments) -> {
            var request = (InstallSnapshotRequestProto) arguments[0];
            if (request.getSnapshotChunk().getDone() && !copied.getAndSet(true)) {
              copyFiles(current, beforeRename);
            }
            return true;
          });
      try {
        behind.start(cluster.group());
        cluster.awaitEqual();
      } finally {
        CodeInjectionForTesting.remove(INSTALL);
      }
      LogPosition snapshot = behind.machine().takeSnapshotNow().get();
      behind.stop();
      Files.copy(
          current.resolve("raft-meta"),
          beforeRename.resolve("raft-meta"),
          StandardCopyOption.REPLACE_EXISTING);
      DurableFiles.deleteTree(current);
      Files.move(beforeRename, current);

      byte[] stored = Files.readAllBytes(current.resolve("raft-meta.conf"));
      assertTrue(LogEntryProto.parseFrom(stored).getIndex() >= configuration);
      StoredLog.read(current, snapshot.index()).repair();
      behind.start(cluster.group());
      cluster.register(100, 1);
      cluster.awaitEqual();
      assertEquals(List.of(), behind.faults().all());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void uncommittedEntriesThatReachBeyondTheSnapshotAreDiscarded(boolean failsOnce)
      throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      cluster.register(0, 5);
      cluster.awaitEqual();
      Member behind = cluster.follower();
      for (Member member : cluster.members()) {
        member.stop();
      }
      behind.useSegmentsOf(1 << 20);
      behind.startWithoutSnapshots(cluster.group());
      RaftLog stale = behind.division().getRaftLog();
      long staleTerm = behind.division().getInfo().getCurrentTerm();
      for (int i = 0; i < 500; i++) {
        var entry = LogEntryProto.newBuilder().setTerm(staleTerm).setIndex(stale.getNextIndex());
        entry.getMetadataEntryBuilder().setCommitIndex(0);
        stale.appendEntry(entry.build()).get();
      }
      behind.stop();
      for (Member other : cluster.members()) {
        if (!other.equals(behind)) {
          other.start(cluster.group());
        }
      }
      cluster.register(100, 60);
      fallBehindFurther(cluster, behind);

      AtomicBoolean failed = new AtomicBoolean();
      CodeInjectionForTesting.put(
          INSTALL,
          (_, _, arguments) -> {
            var request = (InstallSnapshotRequestProto) arguments[0];
            if (failsOnce && request.getSnapshotChunk().getDone() && !failed.getAndSet(true)) {
              throw new IllegalStateException("a failure between truncation and installation");
            }
            return true;
          });
      try {
        behind.startWithoutSnapshots(cluster.group());
        cluster.awaitEqual();
      } finally {
        CodeInjectionForTesting.remove(INSTALL);
      }
      assertEquals(failsOnce, failed.get());
      cluster.register(200, 1);
      cluster.awaitEqual();

      RaftLog log = behind.division().getRaftLog();
      assertEquals(behind.machine().latestSnapshot().index() + 1, log.getStartIndex());
      assertEquals(List.of(), behind.faults().all());
    }
  }

  @Test
  void aChunkIsRefusedUntilTheCommittedEntriesAreApplied() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member follower = cluster.follower();
      var chunk = SnapshotChunkProto.newBuilder().setRequestId("early");
      chunk.getTermIndexBuilder().setIndex(1_000);
      InstallSnapshotRequestProto request = request(cluster.leader(), follower, chunk).build();
      RaftServer server = GuardedGrpc.guard(follower.server());
      Semaphore mayApply = new Semaphore(0);
      follower.listener().whileReported(mayApply::acquireUninterruptibly);
      try {
        cluster.register(0, 1);
        await().atMost(TestCluster.PATIENCE).until(mayApply::hasQueuedThreads);

        var refusal = assertThrows(IOException.class, () -> server.installSnapshot(request));
        assertTrue(refusal.getMessage().contains("still applying"), refusal::toString);
      } finally {
        mayApply.release();
      }
      cluster.awaitEqual();
      awaitApplied(follower);
      assertEquals(InstallSnapshotResult.SUCCESS, server.installSnapshot(request).getResult());
    }
  }

  @Test
  void aLateChunkDoesNotRestoreAnEarlierConfiguration() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member follower = cluster.follower();
      cluster.register(0, 1);
      cluster.awaitEqual();
      var late = request(cluster.leader(), follower, SnapshotChunkProto.newBuilder().setDone(true));
      late.setLastRaftConfigurationLogEntryProto(configurationOf(0, cluster.leader()));

      GuardedGrpc.guard(follower.server()).installSnapshot(late.build());

      assertEquals(3, follower.division().getRaftConf().getCurrentPeers().size());
    }
  }

  @Test
  void aFollowerWithAConflictingConfigurationRestartsAfterAFailedInstallation() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Member leader = cluster.leader();
      var damaged = wholeSnapshotOf(leader);
      damaged.getFileChunksBuilder(0).setData(ByteString.copyFromUtf8("damaged"));
      var request = request(leader, behind, damaged);
      for (Member member : cluster.members()) {
        member.stop();
      }
      behind.start(cluster.group());
      RaftLog log = behind.division().getRaftLog();
      long index = log.getNextIndex();
      long term = behind.division().getInfo().getCurrentTerm();
      log.appendEntry(configurationOf(index, leader).setTerm(term).build()).get();
      request.setLastRaftConfigurationLogEntryProto(configurationOf(index, leader, behind));

      assertRefused(behind, request.setLeaderTerm(term + 1));
      assertEquals(index + 1, log.getNextIndex(), "truncated for a leader that it doesn't follow");
      assertRefused(behind, request.setLeaderTerm(term));
      behind.stop();
      behind.start(cluster.group());

      assertEquals(2, behind.division().getRaftConf().getCurrentPeers().size());
    }
  }

  @Test
  void theEntriesAfterASnapshotDoNotRestoreAnEarlierConfiguration() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Member leader = cluster.leader();
      var request = request(leader, behind, wholeSnapshotOf(leader));
      TermIndexProto last = request.getSnapshotChunk().getTermIndex();
      request.setLastRaftConfigurationLogEntryProto(
          configurationOf(last.getIndex() + 5, leader, behind));
      for (Member member : cluster.members()) {
        member.stop();
      }
      behind.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(behind.server());
      server.installSnapshot(request.build());
      awaitApplied(behind);

      var append =
          AppendEntriesRequestProto.newBuilder()
              .setServerRequest(request.getServerRequest())
              .setLeaderTerm(request.getLeaderTerm())
              .setPreviousLog(last);
      var entry = append.addEntriesBuilder().setTerm(last.getTerm()).setIndex(last.getIndex() + 1);
      entry.getMetadataEntryBuilder().setCommitIndex(0);
      assertEquals(
          entry.getIndex(), server.appendEntriesAsync(append.build()).get().getMatchIndex());

      assertEquals(2, behind.division().getRaftConf().getCurrentPeers().size());
    }
  }

  private static void assertRefused(Member member, InstallSnapshotRequestProto.Builder request) {
    RaftServer server = GuardedGrpc.guard(member.server());
    assertThrows(IOException.class, () -> server.installSnapshot(request.build()));
  }

  private static LogEntryProto.Builder configurationOf(long index, Member... members) {
    var entry = LogEntryProto.newBuilder().setIndex(index);
    for (Member member : members) {
      entry.getConfigurationEntryBuilder().addPeers(member.peer().getRaftPeerProto());
    }
    return entry;
  }

  /** The leader sends one if it has missed the acknowledgements, and has purged its log since. */
  @Test
  void aSnapshotOfEntriesThatTheLogAlreadyHasLeavesTheMemberWorking() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member follower = cluster.follower();
      follower.stop();
      follower.useSegmentsOf(1 << 20);
      follower.startWithoutSnapshots(cluster.group());
      cluster.register(0, 3);
      cluster.awaitEqual();
      Member leader = cluster.leader();
      leader.machine().takeSnapshotNow().get();
      cluster.register(3, 3);
      cluster.awaitEqual();
      var request = request(leader, follower, wholeSnapshotOf(leader)).build();
      for (Member member : cluster.members()) {
        member.stop();
      }
      follower.startWithoutSnapshots(cluster.group());
      assertTrue(follower.applied().index() < request.getSnapshotChunk().getTermIndex().getIndex());

      RaftServer server = GuardedGrpc.guard(follower.server());
      assertEquals(
          InstallSnapshotResult.ALREADY_INSTALLED, server.installSnapshot(request).getResult());

      leader.start(cluster.group());
      cluster.register(6, 1);
      cluster.awaitEqual();
      assertEquals(List.of(), follower.faults().all());
    }
  }

  private static void awaitApplied(Member member) throws IOException {
    RaftServer.Division division = member.division();
    RaftLog log = division.getRaftLog();
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> division.getInfo().getLastAppliedIndex() >= log.getLastCommittedIndex());
  }

  private static void copyFiles(Path from, Path to) {
    try {
      for (Path file : DurableFiles.list(from)) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aSnapshotOfManyChunksIsInstalled() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = fallFarBehind(cluster);
      behind.start(cluster.group());
      cluster.awaitEqual();
      assertEquals(
          2, behind.listener().replaced().size(), "expected one installation to start and finish");
      assertEquals(List.of(), behind.faults().all());
    }
  }

  @Test
  void anInterruptedTransferIsRestartedAndItsLeftoversAreDeleted() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = fallFarBehind(cluster);
      Path incoming = behind.replicaDirectory().resolve("incoming");
      List<Integer> chunks = new CopyOnWriteArrayList<>();
      AtomicInteger transfersMax = new AtomicInteger();
      AtomicBoolean broken = new AtomicBoolean();
      CodeInjectionForTesting.put(
          INSTALL,
          (local, remote, arguments) -> {
            var request = (InstallSnapshotRequestProto) arguments[0];
            int chunk = request.getSnapshotChunk().getRequestIndex();
            chunks.add(chunk);
            transfersMax.accumulateAndGet(filesIn(incoming), Math::max);
            if (chunk == 1 && !broken.getAndSet(true)) {
              throw new IllegalStateException("the transfer breaks");
            }
            return true;
          });
      try {
        behind.start(cluster.group());
        cluster.awaitEqual();
      } finally {
        CodeInjectionForTesting.remove(INSTALL);
      }
      assertTrue(broken.get());
      assertTrue(chunks.stream().filter(chunk -> chunk == 0).count() > 1, () -> "" + chunks);
      assertEquals(1, transfersMax.get(), "the leftovers of the interrupted transfer were kept");
      assertEquals(List.of(), behind.faults().all());
    }
  }

  @Test
  void aFollowerRejectsASnapshotThatIsCorruptOnTheLeadersDisk() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Member leader = cluster.leader();
      LogPosition broken = leader.machine().latestSnapshot();
      flipByte(
          leader.replicaDirectory().resolve("snapshots").resolve(SnapshotStorage.nameOf(broken)));
      behind.start(cluster.group());
      await().atMost(TestCluster.PATIENCE).until(() -> behind.listener().refusedSnapshots() > 1);
      assertTrue(behind.applied().index() < broken.index());
      assertEquals(List.of(), behind.faults().all());

      // A later snapshot is intact and is installed.
      cluster.register(1_000, 30);
      cluster.awaitEqual();
      assertTrue(behind.machine().latestSnapshot().index() > broken.index());
    }
  }

  /**
   * A second snapshot may arrive at any time: a leader resends if the reply to the first is late.
   */
  @Test
  void aSnapshotThatArrivesWhileThePreviousOneIsLoadingIsSafelyRejected() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Semaphore mayLoad = new Semaphore(0);
      List<StackTraceElement[]> loads = new CopyOnWriteArrayList<>();
      AtomicInteger opened = new AtomicInteger();
      behind.useStores(
          directory -> {
            if (opened.incrementAndGet() == 2) { // The first one is created at startup.
              loads.add(Thread.currentThread().getStackTrace());
              mayLoad.acquireUninterruptibly();
            }
            return LmdbStore.openEmpty(directory, 16 << 20);
          });
      behind.start(cluster.group());
      await().atMost(TestCluster.PATIENCE).until(() -> !loads.isEmpty());
      Path received = behind.replicaDirectory().resolve("incoming").resolve("second");
      Files.createDirectories(received);
      assertThrows(IllegalStateException.class, behind.machine()::pause);
      assertFalse(Files.exists(received), "the rejected snapshot is still there");
      mayLoad.release();
      cluster.awaitEqual();

      // By this name the state machine knows that Ratis is not done yet.
      assertTrue(
          Arrays.stream(loads.getFirst())
              .anyMatch(
                  frame ->
                      frame.getMethodName().equals("reload")
                          && frame.getClassName().endsWith(".StateMachineUpdater")));
      behind.stop();
      fallBehindFurther(cluster, behind);
      behind.start(cluster.group());
      cluster.awaitEqual();
      assertEquals(List.of(), behind.faults().all());
    }
  }

  /** Ratis has moved the old ones away by then, and no other snapshot could be installed. */
  @Test
  void aSnapshotThatCannotBeMovedIntoPlaceHaltsAndARestartRecovers() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member follower = cluster.follower();
      cluster.register(0, 5);
      cluster.awaitEqual();
      LogPosition before = follower.machine().takeSnapshotNow().get();
      awaitApplied(follower);
      // Without a file there is nothing to be renamed.
      var chunk = SnapshotChunkProto.newBuilder().setRequestId("empty").setDone(true);
      chunk.setTermIndex(TermIndexProto.newBuilder().setIndex(1_000_000));
      InstallSnapshotRequestProto request = request(cluster.leader(), follower, chunk).build();
      RaftServer server = GuardedGrpc.guard(follower.server());
      assertThrows(IOException.class, () -> server.installSnapshot(request));
      assertEquals(List.of(Cause.LOG_FAILED), follower.faults().causes());

      follower.stop();
      follower.start(cluster.group());
      assertTrue(follower.machine().latestSnapshot().index() >= before.index());
      cluster.register(5, 1);
      cluster.awaitEqual();
      assertEquals(List.of(), follower.faults().all());
    }
  }

  @Test
  void anInstallationThatFailsAfterTheSnapshotIsInPlaceHalts() throws Exception {
    try (TestCluster cluster = threeOnLmdb()) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Member leader = cluster.leader();
      var chunk = wholeSnapshotOf(leader);
      InstallSnapshotRequestProto.Builder request = request(leader, behind, chunk);
      for (Member member : cluster.members()) {
        member.stop();
      }
      behind.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(behind.server());
      // No node has such a name.
      var members = RaftConfigurationProto.newBuilder();
      members.addPeers(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("?")));
      request.setLastRaftConfigurationLogEntryProto(
          LogEntryProto.newBuilder().setConfigurationEntry(members));
      assertThrows(IllegalArgumentException.class, () -> server.installSnapshot(request.build()));
      assertEquals(List.of(Cause.UNEXPECTED), behind.faults().causes());
    }
  }

  private static InstallSnapshotRequestProto.Builder request(
      Member leader, Member follower, SnapshotChunkProto.Builder chunk) throws IOException {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(leader.peer().getId().toByteString())
                .setReplyId(follower.peer().getId().toByteString())
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP_ID.toByteString())))
        .setLeaderTerm(leader.division().getInfo().getCurrentTerm())
        .setSnapshotChunk(chunk);
  }

  private static SnapshotChunkProto.Builder wholeSnapshotOf(Member leader) throws IOException {
    LogPosition position = leader.machine().latestSnapshot();
    String name = SnapshotStorage.nameOf(position);
    byte[] content =
        Files.readAllBytes(leader.replicaDirectory().resolve("snapshots").resolve(name));
    return SnapshotChunkProto.newBuilder()
        .setRequestId("whole")
        .setTermIndex(
            TermIndexProto.newBuilder().setTerm(position.term()).setIndex(position.index()))
        .addFileChunks(
            FileChunkProto.newBuilder()
                .setFilename("sm/" + name)
                .setData(ByteString.copyFrom(content))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(content)))
                .setDone(true))
        .setDone(true);
  }

  private static int filesIn(Path directory) {
    try {
      return DurableFiles.list(directory).size();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A member that needs a snapshot of several chunks. */
  private static Member fallFarBehind(TestCluster cluster) throws Exception {
    Member behind = cluster.follower();
    cluster.register(1, 1);
    IncarnationNumber current = new IncarnationNumber(cluster.leader().nextIncarnation() - 1);
    cluster.propose(Proposal.fillers(current, 5_000));
    fallBehind(cluster, behind);
    Member leader = cluster.leader();
    Path snapshot =
        leader
            .replicaDirectory()
            .resolve("snapshots")
            .resolve(SnapshotStorage.nameOf(leader.machine().latestSnapshot()));
    assertTrue(Files.size(snapshot) > 4 * RaftSettings.SNAPSHOT_CHUNK_BYTES, "too few chunks");
    return behind;
  }

  private TestCluster threeOnLmdb() throws Exception {
    TestCluster cluster = new TestCluster(home, 3);
    cluster
        .members()
        .forEach(m -> m.useStores(directory -> LmdbStore.openEmpty(directory, 16 << 20)));
    return cluster.started();
  }

  /** Stops the member and lets the others purge what it has not seen. */
  private static void fallBehind(TestCluster cluster, Member behind) throws Exception {
    cluster.register(0, 5);
    cluster.awaitEqual();
    behind.stop();
    fallBehindFurther(cluster, behind);
  }

  private static void fallBehindFurther(TestCluster cluster, Member behind) throws Exception {
    long seen = behind.applied().index();
    Member leader = cluster.leader();
    cluster.register(5, 40);
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(TestCluster.PATIENCE)
        .until(
            () -> {
              cluster.register(50, 1);
              return leader.division().getRaftLog().getStartIndex() > seen + 1;
            });
    // After this snapshot, no other is in progress that could replace it.
    leader.machine().takeSnapshotNow().get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Reads continuously, and checks that the log position never decreases. */
  private static long readUntil(Member member, AtomicBoolean done) {
    long last = -1;
    while (!done.get()) {
      ClusterRecord cluster = member.machine().read(View::cluster);
      assertFalse(cluster.applied().index() < last, "a reader saw the position decrease");
      last = cluster.applied().index();
    }
    return last;
  }

  private static int liveStoresOf(Member member) throws Exception {
    return DurableFiles.list(member.replicaDirectory().resolve("live")).size();
  }

  private static void flipByte(Path file) throws Exception {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
