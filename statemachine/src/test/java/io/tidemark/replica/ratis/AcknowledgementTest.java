package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.LogPosition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every entry that a follower acknowledges is on its disk. */
@Timeout(120)
@Tag("slow")
class AcknowledgementTest {

  private static final long TERM = 1_000;
  private static final int ROUNDS = 20;
  private static final int ENTRIES = 200;

  @TempDir Path home;
  private long callId;

  /** A leader resends with more entries while the first request is in flight. */
  @Test
  void entriesThatALongerRequestAddsAreStoredBeforeTheyAreAcknowledged() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(2)) {
      Member follower = cluster.member(1);
      follower.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(follower.server());
      long first = 0;
      for (int i = 0; i < ROUNDS; i++) {
        List<CompletableFuture<AppendEntriesReplyProto>> replies = new ArrayList<>();
        for (int more = 0; more < 3; more++) {
          replies.add(server.appendEntriesAsync(request(cluster, first, ENTRIES + more * ENTRIES)));
        }
        for (CompletableFuture<AppendEntriesReplyProto> reply : replies) {
          requireStored(follower, reply.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
        first = follower.division().getRaftLog().getNextIndex();
      }
      assertTrue(first >= ROUNDS * ENTRIES, "some entries were stored: " + first);
    }
  }

  /**
   * This happens after a broken stream or a leader change. Within one stream, Ratis replies in
   * order.
   */
  @Test
  void entriesInMemoryAreFsyncedBeforeTheyAreAcknowledged() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(2)) {
      Member follower = cluster.member(1);
      follower.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(follower.server());
      for (int i = 0; i < ROUNDS; i++) {
        List<CompletableFuture<?>> replies = new ArrayList<>();
        for (int repeat = 0; repeat < 3; repeat++) {
          replies.add(
              server
                  .appendEntriesAsync(request(cluster, (long) i * ENTRIES, ENTRIES))
                  .thenAccept(reply -> requireSynced(follower, reply)));
        }
        for (CompletableFuture<?> reply : replies) {
          reply.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
      }
    }
  }

  /**
   * Ratis rejects the chunks because of their term, but still applies the configuration in them.
   */
  @Test
  void aDeposedLeadersSnapshotDoesNotBringBackItsConfiguration() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(2)) {
      Member follower = cluster.member(1);
      follower.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(follower.server());
      server
          .appendEntriesAsync(request(cluster, 0, ENTRIES))
          .get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      Collection<RaftPeer> peers = follower.division().getRaftConf().getCurrentPeers();
      long next = follower.division().getRaftLog().getNextIndex();
      for (int chunk = 0; chunk < 2; chunk++) {
        InstallSnapshotReplyProto reply =
            server.installSnapshot(chunkOfADeposedLeader(cluster, chunk));
        assertEquals(InstallSnapshotResult.NOT_LEADER, reply.getResult());
        assertEquals(chunk, reply.getRequestIndex());
        assertEquals(TERM, reply.getTerm());
        assertEquals(peers, follower.division().getRaftConf().getCurrentPeers());
        assertEquals(next, follower.division().getRaftLog().getNextIndex());
      }
    }
  }

  /** Otherwise another cluster's leader would see a foreign term and step down. */
  @Test
  void requestsForAnotherGroupAreRefusedAsRatisRefusesThem() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(2)) {
      Member follower = cluster.member(1);
      follower.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(follower.server());
      server
          .appendEntriesAsync(request(cluster, 0, ENTRIES))
          .get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      RaftRpcRequestProto elsewhere =
          fromMember2(cluster)
              .setRaftGroupId(
                  RaftGroupIdProto.newBuilder().setId(RaftGroupId.randomId().toByteString()))
              .build();
      assertThrows(
          GroupMismatchException.class,
          () ->
              server.installSnapshot(
                  chunkOfADeposedLeader(cluster, 0).toBuilder()
                      .setServerRequest(elsewhere)
                      .build()));
      assertThrows(
          GroupMismatchException.class,
          () ->
              server.appendEntriesAsync(
                  request(cluster, ENTRIES, 0).toBuilder().setServerRequest(elsewhere).build()));
    }
  }

  /** No leader runs here, so no message could bring the commit index. */
  @Test
  void aKnownCommitIsAppliedWithoutAMessageIfItsTermMatches() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(2)) {
      Member follower = cluster.member(1);
      follower.start(cluster.group());
      RaftServer server = GuardedGrpc.guard(follower.server());
      RaftServer.Division division = follower.division();
      KnownCommits commits = KnownCommits.attachTo(division);
      server.appendEntriesAsync(request(cluster, 0, 5)).get();
      commits.learn(new LogPosition(TERM, 7)).get();
      assertEquals(4, division.getRaftLog().getLastCommittedIndex());

      server.appendEntriesAsync(request(cluster, 5, 5)).get();
      Awaitility.await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> division.getInfo().getLastAppliedIndex() == 7);

      commits.learn(new LogPosition(TERM + 1, 9)).get();
      assertEquals(7, division.getRaftLog().getLastCommittedIndex());
    }
  }

  private InstallSnapshotRequestProto chunkOfADeposedLeader(TestCluster cluster, int index) {
    RaftPeerProto only = cluster.member(2).peer().getRaftPeerProto();
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(fromMember2(cluster))
        .setLeaderTerm(TERM - 1)
        .setLastRaftConfigurationLogEntryProto(
            LogEntryProto.newBuilder()
                .setTerm(TERM - 1)
                .setIndex(1)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(only)))
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestId("deposed")
                .setRequestIndex(index)
                .setTermIndex(TermIndexProto.newBuilder().setTerm(TERM - 1).setIndex(1_000_000)))
        .build();
  }

  private RaftRpcRequestProto.Builder fromMember2(TestCluster cluster) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(cluster.member(2).peer().getId().toByteString())
        .setReplyId(cluster.member(1).peer().getId().toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP_ID.toByteString()))
        .setCallId(++callId);
  }

  private static void requireSynced(Member follower, AppendEntriesReplyProto reply) {
    assertEquals(AppendResult.SUCCESS, reply.getResult());
    long synced = follower.syncedIndex();
    assertTrue(
        reply.getMatchIndex() <= synced,
        () -> "acknowledged %d, but fsynced %d".formatted(reply.getMatchIndex(), synced));
  }

  private static void requireStored(Member follower, AppendEntriesReplyProto reply)
      throws Exception {
    long stored = follower.division().getRaftLog().getNextIndex() - 1;
    assertTrue(
        reply.getResult() != AppendResult.SUCCESS || reply.getMatchIndex() <= stored,
        () -> "acknowledged %d, but stored %d".formatted(reply.getMatchIndex(), stored));
  }

  private AppendEntriesRequestProto request(TestCluster cluster, long first, int count) {
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(fromMember2(cluster))
            .setLeaderTerm(TERM)
            .setLeaderCommit(-1);
    if (first > 0) {
      request.setPreviousLog(TermIndexProto.newBuilder().setTerm(TERM).setIndex(first - 1));
    }
    for (long index = first; index < first + count; index++) {
      request.addEntries(
          LogEntryProto.newBuilder()
              .setTerm(TERM)
              .setIndex(index)
              .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1)));
    }
    return request.build();
  }
}
