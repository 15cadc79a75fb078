package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who votes and who may run for election while the members change, on real Ratis. */
@Tag("slow")
@Timeout(120)
final class VoteRuleTest {

  private static final long TERM = 3;
  private static final Admission ADMISSION = new Admission(TERM, 1);

  private TestCluster cluster;
  private Member leader;
  private Member other;

  /** The only one that runs. Its election timeout is longer than the test. */
  private Member node;

  private Admission admission = ADMISSION;

  @BeforeEach
  void createTheMembers(@TempDir Path home) throws IOException {
    cluster = new TestCluster(home, 3);
    leader = cluster.member(1);
    other = cluster.member(2);
    node = cluster.member(3);
    node.appointAsFollower();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aNodeThatMissedItsAdditionVotesOncePerTermAndDoesNotRun() throws Exception {
    restartWith(voters(leader), voters(leader));

    assertTrue(preVote(other, TERM, 1));
    assertEquals(TERM, term());
    assertTrue(vote(other, TERM + 1, TERM, 1));
    assertFalse(mayRun());

    restart();
    assertFalse(vote(leader, TERM + 1, TERM, 1));
    assertFalse(vote(leader, TERM, TERM, 1));
    assertTrue(vote(other, TERM + 1, TERM, 1));
    assertTrue(vote(leader, TERM + 2, TERM, 1));
  }

  @Test
  void aVoterVotesForAnUnknownCandidateWithARecentLog() throws Exception {
    admission = Admission.NONE;
    restartWith(voters(leader, node), voters(leader, node));

    assertFalse(vote(other, TERM + 1, TERM, 0));
    assertFalse(vote(other, TERM + 1, TERM - 1, 100));
    assertEquals(TERM, term(), "a refusal changes nothing");
    assertTrue(vote(other, TERM + 1, TERM, 1));
    assertFalse(vote(leader, TERM + 1, TERM, 1), "Ratis knows of the vote");
  }

  @Test
  void aNodeWithALiveLeaderVotesForNoOther() throws Exception {
    restart();
    append(TERM, voters(leader), voters(leader));

    assertFalse(preVote(other, TERM, 1));
    assertFalse(vote(other, TERM + 1, TERM, 1));
  }

  @Test
  void aDeposedLeadersLongerLogGetsNoVoteFromANodeAdmittedLater() throws Exception {
    restart();
    append(TERM - 1, voters(other, node), voters(other, node), voters(other, node));
    restart();

    assertFalse(vote(other, TERM + 1, TERM - 1, 100));
    assertFalse(vote(other, TERM + 1, TERM, 0));
    assertTrue(vote(other, TERM + 1, TERM, 1));
  }

  @Test
  void aNodeWhoseLogEndsBeforeItsAdmissionNeitherVotesNorRunsAsItsPredecessor() throws Exception {
    restartWith(voters(leader, node));

    assertFalse(vote(other, TERM + 1, TERM, 1));
    assertFalse(mayRun());
  }

  @Test
  void aNodeThatDoesNotKnowTheTermOfItsAdmissionVotesOnlyAsRatisWould() throws Exception {
    admission = new Admission(0, 1);
    restartWith(voters(leader), voters(leader));

    assertFalse(vote(other, TERM + 1, TERM, 1));
  }

  @Test
  void aNewVoterMayRunWhileTheConfigurationIsJoint() throws Exception {
    restartWith(voters(leader), voters(leader), voters(leader, node).addOldPeers(voter(leader)));

    assertTrue(mayRun());
  }

  @Test
  void aListenerVotesAndMayRunOnlyWhileItsPromotionIsInItsLog() throws Exception {
    RaftConfigurationProto.Builder listening =
        voters(leader).addListeners(voter(node).setStartupRole(RaftPeerRole.LISTENER));
    restartWith(voters(leader), voters(leader), listening);
    assertTrue(vote(leader, TERM + 1, TERM, 2));
    assertFalse(mayRun());

    appendAt(3, TERM, TERM + 1, voters(leader, node).addOldPeers(voter(leader)));
    assertTrue(mayRun());

    appendAt(3, TERM, TERM + 2, listening);
    assertTrue(node.division().getInfo().isListener());
  }

  @Test
  void aVoterOnItsWayOutVotesButDoesNotRun() throws Exception {
    admission = Admission.NONE;
    restartWith(voters(leader, node));
    assertTrue(mayRun());

    appendAt(1, TERM, TERM, voters(leader).addOldPeers(voter(leader)).addOldPeers(voter(node)));

    assertTrue(vote(leader, TERM + 1, TERM, 1));
    assertFalse(mayRun());
  }

  private void restartWith(RaftConfigurationProto.Builder... log) throws Exception {
    restart();
    append(TERM, log);
    restart();
  }

  private void restart() throws IOException {
    node.stop();
    node.useAdmission(admission);
    node.start(RaftGroup.valueOf(TestCluster.GROUP_ID));
  }

  private long term() throws IOException {
    return node.division().getInfo().getCurrentTerm();
  }

  /** The conditions on which Ratis' timer starts an election. */
  private boolean mayRun() throws IOException {
    Object role = RatisInternals.read(RatisInternals.DIVISION_ROLE, node.division());
    return node.lifeCycle() == LifeCycle.State.RUNNING
        && node.division().getInfo().isFollower()
        && ((AtomicReference<?>) RatisInternals.read(RatisInternals.ROLE_TIMER, role)).get()
            != null;
  }

  private void append(long term, RaftConfigurationProto.Builder... log) throws Exception {
    appendAt(0, 0, term, log);
  }

  private void appendAt(
      long first, long previousTerm, long term, RaftConfigurationProto.Builder... entries)
      throws Exception {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(from(leader))
            .setLeaderTerm(term)
            .setLeaderCommit(-1)
            .setInitializing(true);
    if (first > 0) {
      request.setPreviousLog(TermIndex.valueOf(previousTerm, first - 1).toProto());
    }
    for (int i = 0; i < entries.length; i++) {
      request.addEntries(
          LogEntryProto.newBuilder()
              .setTerm(term)
              .setIndex(first + i)
              .setConfigurationEntry(entries[i]));
    }
    var reply = GuardedGrpc.guard(node.server()).appendEntriesAsync(request.build()).get();
    assertTrue(reply.getServerReply().getSuccess(), reply::toString);
  }

  private boolean preVote(Member candidate, long lastTerm, long lastIndex) throws IOException {
    return ask(request(candidate, lastTerm, lastTerm, lastIndex).setPreVote(true));
  }

  private boolean vote(Member candidate, long term, long lastTerm, long lastIndex)
      throws IOException {
    return ask(request(candidate, term, lastTerm, lastIndex));
  }

  private boolean ask(RequestVoteRequestProto.Builder request) throws IOException {
    return GuardedGrpc.guard(node.server())
        .requestVote(request.build())
        .getServerReply()
        .getSuccess();
  }

  private RequestVoteRequestProto.Builder request(
      Member candidate, long term, long lastTerm, long lastIndex) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(from(candidate))
        .setCandidateTerm(term)
        .setCandidateLastEntry(TermIndex.valueOf(lastTerm, lastIndex).toProto());
  }

  private RaftRpcRequestProto from(Member sender) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(sender.peer().getId().toByteString())
        .setReplyId(node.peer().getId().toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP_ID.toByteString()))
        .build();
  }

  private static RaftConfigurationProto.Builder voters(Member... members) {
    RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
    List.of(members).forEach(member -> configuration.addPeers(voter(member)));
    return configuration;
  }

  private static RaftPeerProto.Builder voter(Member member) {
    return member.peer().getRaftPeerProto().toBuilder();
  }
}
