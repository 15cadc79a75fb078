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
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault.Cause;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.encoding.Schema;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CopyMarker;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A follower that is behind the leader's log is sent a snapshot. */
@Tag("slow")
@Isolated("Ratis' code injection applies to every server in the JVM")
class InstallTest {

  @TempDir Path home;

  @Test
  void aFollowerBehindAPurgedLogInstallsASnapshotAndConverges() throws Exception {
    try (TestCluster cluster = threeOnLmdb(home)) {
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
      assertTrue(new CopyMarker(new ReplicaDirectory(behind.replicaDirectory())).isSet());
      assertTrue(reader.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS) > 20);
      // If the reader was its last user, another thread deletes it.
      await("the replaced store is deleted")
          .atMost(TestCluster.PATIENCE)
          .until(() -> liveStoresOf(behind) == 1);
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
  void aSnapshotOfManyChunksIsInstalled() throws Exception {
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
      Member behind = cluster.follower();
      fallBehind(cluster, behind);
      Semaphore mayLoad = new Semaphore(0);
      List<StackTraceElement[]> loads = new CopyOnWriteArrayList<>();
      AtomicInteger opened = new AtomicInteger();
      behind.useStores(directory -> {
        if (opened.incrementAndGet() == 2) { // The first one is created at startup.
          loads.add(Thread.currentThread().getStackTrace());
          mayLoad.acquireUninterruptibly();
        }
        return LmdbStore.openEmpty(directory, 16 << 20, Schema.CURRENT);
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
              .anyMatch(frame ->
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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
    try (TestCluster cluster = threeOnLmdb(home)) {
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

  /** Reads continuously, and checks that the log position never decreases. */
  private static long readUntil(Member member, AtomicBoolean done) {
    long last = -1;
    for (boolean more = true; more; ) {
      more = !done.get(); // The last read begins after the installation.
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
