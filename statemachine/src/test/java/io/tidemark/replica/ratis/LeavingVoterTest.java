package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.junit.jupiter.api.Test;

final class LeavingVoterTest {

  private static final Map<String, Long> STORED = Map.of("a", 30L, "b", 10L, "c", 20L, "x", 40L);

  private static final AppendEntriesRequestProto REQUEST =
      AppendEntriesRequestProto.newBuilder()
          .addEntries(LogEntryProto.newBuilder().setIndex(5))
          .addEntries(configuration("a", "ax").toBuilder().setIndex(6))
          .addEntries(LogEntryProto.newBuilder().setIndex(7))
          .setLeaderCommit(7)
          .build();

  @Test
  void aLeavingVoterGetsWhatAMajorityOfTheNewVotersHasStored() {
    assertEquals(30, lastIndexFor("x", "a", "ax"));
    assertEquals(10, lastIndexFor("x", "ab", "abx"));
    assertEquals(20, lastIndexFor("x", "abc", "abcx"));
  }

  @Test
  void noOtherFollowerWaits() {
    assertEquals(LeavingVoter.UNLIMITED, lastIndexFor("b", "abc", "abcx"));
    assertEquals(LeavingVoter.UNLIMITED, lastIndexFor("x", "abcx", "abc"));
    assertEquals(LeavingVoter.UNLIMITED, lastIndexFor("x", "abcx", ""));
    assertEquals(LeavingVoter.UNLIMITED, lastIndexFor("x", "abc", ""));
  }

  @Test
  void aRequestEndsAtTheLimitAndCommitsNothingBeyondIt() {
    assertSame(REQUEST, LeavingVoter.limit(REQUEST, 7, 6));
    assertEquals(
        REQUEST.toBuilder().removeEntries(2).setLeaderCommit(6).build(),
        LeavingVoter.limit(REQUEST, 6, 6));
    assertNull(LeavingVoter.limit(REQUEST, 4, 6));
  }

  @Test
  void aConfigurationWaitsUntilTheLeaderHasAdoptedIt() {
    assertEquals(
        List.of(REQUEST.getEntries(0)),
        LeavingVoter.limit(REQUEST, LeavingVoter.UNLIMITED, 0).getEntriesList());
  }

  @Test
  void aHeartbeatAlwaysPasses() {
    AppendEntriesRequestProto heartbeat = REQUEST.toBuilder().clearEntries().build();
    assertSame(heartbeat, LeavingVoter.limit(heartbeat, -1, 0));
  }

  private static long lastIndexFor(String follower, String voters, String formerVoters) {
    return LeavingVoter.lastIndexFor(
        RaftPeerId.valueOf(follower),
        LogProtoUtils.toRaftConfiguration(configuration(voters, formerVoters)),
        voter -> STORED.get(voter.toString()));
  }

  private static LogEntryProto configuration(String voters, String formerVoters) {
    return LogEntryProto.newBuilder()
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder()
                .addAllPeers(peers(voters))
                .addAllOldPeers(peers(formerVoters)))
        .build();
  }

  /** Each letter names a peer. */
  private static List<RaftPeerProto> peers(String names) {
    return names
        .chars()
        .mapToObj(name -> RaftPeer.newBuilder().setId(Character.toString(name)).build())
        .map(RaftPeer::getRaftPeerProto)
        .toList();
  }
}
