package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transfers of leadership to a member that is down. */
@Tag("slow")
@Timeout(120)
final class LeadershipTransferTest {

  /** Only a request that fails before the leader's thread continues would stay pending. */
  private static final int ATTEMPTS = 100;

  @TempDir Path home;

  @Test
  void theRequestToTheSuccessorFailsWithoutAnException() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(1).started()) {
      Member leader = cluster.leader();
      Member down = cluster.follower();
      down.stop();
      StartLeaderElectionRequestProto request =
          StartLeaderElectionRequestProto.newBuilder()
              .setServerRequest(
                  RaftRpcRequestProto.newBuilder().setReplyId(down.peer().getId().toByteString()))
              .build();
      assertFalse(
          leader
              .server()
              .getServerRpc()
              .startLeaderElection(request)
              .getServerReply()
              .getSuccess());
    }
  }

  @Test
  void theClusterAcceptsEntriesAfterFailedTransfers() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(1).started()) {
      cluster.register(0, 1);
      cluster.awaitEqual();
      Member leader = cluster.leader();
      Member down = cluster.follower();
      down.stop();
      for (int i = 0; i < ATTEMPTS; i++) {
        TransferLeadershipRequest request =
            new TransferLeadershipRequest(
                ClientId.randomId(),
                leader.peer().getId(),
                cluster.group().getGroupId(),
                i,
                down.peer().getId(),
                10);
        RaftClientReply reply = leader.server().transferLeadershipAsync(request).get();
        assertFalse(reply.isSuccess());
      }
      long before = leader.applied().index();
      cluster.register(1, 1);
      assertTrue(cluster.leader().applied().index() > before);
    }
  }
}
