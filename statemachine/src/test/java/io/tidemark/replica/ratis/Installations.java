package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;

import io.tidemark.core.value.LogPosition;
import io.tidemark.encoding.Schema;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/** Sets up snapshot installations for tests. */
final class Installations {

  /** {@code RaftServerImpl.INSTALL_SNAPSHOT}: Ratis's code injection point before each chunk. */
  static final String INSTALL = "RaftServerImpl.installSnapshot";

  private Installations() {}

  static void awaitApplied(Member member) throws IOException {
    RaftServer.Division division = member.division();
    RaftLog log = division.getRaftLog();
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> division.getInfo().getLastAppliedIndex() >= log.getLastCommittedIndex());
  }

  static InstallSnapshotRequestProto.Builder request(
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

  static SnapshotChunkProto.Builder wholeSnapshotOf(Member leader) throws IOException {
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

  static TestCluster threeOnLmdb(Path home) throws Exception {
    TestCluster cluster = new TestCluster(home, 3);
    cluster
        .members()
        .forEach(m ->
            m.useStores(directory -> LmdbStore.openEmpty(directory, 16 << 20, Schema.CURRENT)));
    return cluster.started();
  }

  /** Stops the member and lets the others purge what it has not seen. */
  static void fallBehind(TestCluster cluster, Member behind) throws Exception {
    cluster.register(0, 5);
    cluster.awaitEqual();
    behind.stop();
    fallBehindFurther(cluster, behind);
  }

  static void fallBehindFurther(TestCluster cluster, Member behind) throws Exception {
    long seen = behind.applied().index();
    Member leader = cluster.leader();
    cluster.register(5, 40);
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(TestCluster.PATIENCE)
        .until(() -> {
          cluster.register(50, 1);
          return leader.division().getRaftLog().getStartIndex() > seen + 1;
        });
    // After this snapshot, no other is in progress that could replace it.
    leader.machine().takeSnapshotNow().get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
