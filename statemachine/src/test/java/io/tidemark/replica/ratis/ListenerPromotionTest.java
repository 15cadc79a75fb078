package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ListenerPromotionTest {

  @Test
  void aListenerIsPromotedWhileItsTimerWaitsForTheServer(@TempDir Path home) throws Exception {
    try (TestCluster cluster = new TestCluster(home, 2)) {
      RaftPeer leader = cluster.member(1).peer();
      Member listener = cluster.member(2);
      listener.start(
          RaftGroup.valueOf(
              TestCluster.GROUP_ID,
              leader,
              RaftPeer.newBuilder(listener.peer()).setStartupRole(RaftPeerRole.LISTENER).build()));
      RaftServer.Division division = listener.division();
      assertTrue(division.getInfo().isListener());
      Object role = RatisInternals.read(RatisInternals.DIVISION_ROLE, division);
      Object timers = RatisInternals.read(RatisInternals.ROLE_TIMER, role);
      Thread timer = (Thread) ((AtomicReference<?>) timers).get();
      synchronized (division) {
        await().atMost(TestCluster.PATIENCE).until(() -> timer.getState() == Thread.State.BLOCKED);
        var _ =
            GuardedGrpc.guard(listener.server())
                .appendEntriesAsync(promotion(leader, listener.peer()));
        assertTrue(division.getInfo().isFollower());
      }
      assertTrue(timer.join(TestCluster.PATIENCE));
    }
  }

  private static AppendEntriesRequestProto promotion(RaftPeer leader, RaftPeer promoted) {
    var voters =
        RaftConfigurationProto.newBuilder()
            .addPeers(leader.getRaftPeerProto())
            .addPeers(promoted.getRaftPeerProto());
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(promoted.getId().toByteString())
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP_ID.toByteString())))
        .setLeaderTerm(1)
        .setLeaderCommit(-1)
        .addEntries(LogEntryProto.newBuilder().setTerm(1).setConfigurationEntry(voters))
        .build();
  }
}
