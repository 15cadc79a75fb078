package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test is the leader of one follower. */
@Tag("slow")
final class LoggedConfigurationsTest {

  private TestCluster cluster;
  private Member follower;

  @BeforeEach
  void startWithThreeVoters(@TempDir Path home) throws Exception {
    cluster = new TestCluster(home, 3);
    follower = cluster.member(2);
    follower.start(cluster.group());
    append(1, voters(1, 0, 3), other(1, 1));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void aConfigurationThatReplacesUncommittedEntriesTakesEffect() throws Exception {
    append(2, voters(2, 1, 2), other(2, 2));

    assertEquals(2, voterCount());
  }

  @Test
  void aConfigurationStaysIfEarlierEntriesAreSentAgain() throws Exception {
    append(1, other(1, 1), voters(1, 2, 2));
    append(1, other(1, 1));

    assertEquals(2, voterCount());
  }

  @Test
  void aConfigurationThatIsReplacedNoLongerCounts() throws Exception {
    append(1, other(1, 1), voters(1, 2, 2));
    append(2, other(2, 1));

    assertEquals(3, voterCount());
  }

  private int voterCount() throws Exception {
    return follower.division().getRaftConf().getCurrentPeers().size();
  }

  private void append(long term, LogEntryProto... entries) throws Exception {
    var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(-1);
    request
        .getServerRequestBuilder()
        .setRequestorId(cluster.member(1).peer().getId().toByteString())
        .setReplyId(follower.peer().getId().toByteString())
        .getRaftGroupIdBuilder()
        .setId(TestCluster.GROUP_ID.toByteString());
    if (entries[0].getIndex() > 0) {
      request.getPreviousLogBuilder().setTerm(1).setIndex(entries[0].getIndex() - 1);
    }
    request.addAllEntries(List.of(entries));
    assertEquals(
        AppendResult.SUCCESS,
        GuardedGrpc.guard(follower.server()).appendEntriesAsync(request.build()).get().getResult());
  }

  private LogEntryProto voters(long term, long index, int count) {
    var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    for (int i = 1; i <= count; i++) {
      entry.getConfigurationEntryBuilder().addPeers(cluster.member(i).peer().getRaftPeerProto());
    }
    return entry.build();
  }

  private static LogEntryProto other(long term, long index) {
    var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    entry.getMetadataEntryBuilder().setCommitIndex(0);
    return entry.build();
  }
}
