package io.tidemark.replica.ratis;

import static io.tidemark.replica.ratis.Installations.INSTALL;
import static io.tidemark.replica.ratis.Installations.awaitApplied;
import static io.tidemark.replica.ratis.Installations.fallBehind;
import static io.tidemark.replica.ratis.Installations.fallBehindFurther;
import static io.tidemark.replica.ratis.Installations.request;
import static io.tidemark.replica.ratis.Installations.threeOnLmdb;
import static io.tidemark.replica.ratis.Installations.wholeSnapshotOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.StoredLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a snapshot does to the log and the configuration that a follower already has. */
@Tag("slow")
@Isolated("Ratis' code injection applies to every server in the JVM")
class InstallPreparationTest {

  @TempDir Path home;

  @Test
  void aFollowerThatCrashesRightAfterTheRenameRejoinsWithTheNewConfiguration() throws Exception {
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
      Member follower = cluster.follower();
      cluster.register(0, 1);
      cluster.awaitEqual();
      TermIndex first = follower.division().getRaftLog().getTermIndex(0);
      var chunk = SnapshotChunkProto.newBuilder().setTermIndex(first.toProto()).setDone(true);
      var late = request(cluster.leader(), follower, chunk);
      late.setLastRaftConfigurationLogEntryProto(configurationOf(0, cluster.leader()));

      GuardedGrpc.guard(follower.server()).installSnapshot(late.build());

      assertEquals(3, follower.division().getRaftConf().getCurrentPeers().size());
    }
  }

  @Test
  void aFollowerWithAConflictingConfigurationRestartsAfterAFailedInstallation() throws Exception {
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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

  /** The leader sends one if it has missed the acknowledgements, and has purged its log since. */
  @Test
  void aSnapshotOfEntriesThatTheLogAlreadyHasLeavesTheMemberWorking() throws Exception {
    try (TestCluster cluster = threeOnLmdb(home)) {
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
      follower.stop(); // First, so that no election ends the request's term.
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

  private static void copyFiles(Path from, Path to) {
    try {
      for (Path file : DurableFiles.list(from)) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
