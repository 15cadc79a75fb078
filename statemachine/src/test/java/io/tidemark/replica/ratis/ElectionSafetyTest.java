package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What must be on a member's disk before it takes part in an election. */
@Tag("slow")
@Timeout(120)
final class ElectionSafetyTest {

  private static final long TERM = 7;

  private TestCluster cluster;
  private Member candidate;

  /** Never runs for election. */
  private Member voter;

  @BeforeEach
  void startTheVoter(@TempDir Path home) throws IOException {
    cluster = new TestCluster(home, 3);
    candidate = cluster.member(1);
    voter = cluster.member(2);
    voter.useProperties(properties -> {
      Rpc.setTimeoutMin(properties, TimeDuration.ONE_MINUTE.multiply(5));
      Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE.multiply(6));
    });
    voter.start(cluster.group());
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aVoteIsWrittenThenFsyncedThenGranted() throws Exception {
    voter.directoryFsync().stall();
    FutureTask<RequestVoteReplyProto> reply = new FutureTask<>(this::requestVote);
    Thread.startVirtualThread(reply);
    voter.directoryFsync().awaitCaller();
    assertStored(voter, TERM);
    assertFalse(reply.isDone());
    voter.directoryFsync().resume();
    assertTrue(reply.get().getServerReply().getSuccess());
  }

  @Test
  void aVoteSurvivesARestart() throws Exception {
    requestVote();
    voter.stop();
    voter.start(cluster.group());
    assertEquals(
        RaftStorageMetadata.valueOf(TERM, candidate.peer().getId()),
        voter.division().getRaftLog().loadMetadata());
  }

  @Test
  void aVoteThatCannotBeFsyncedIsNotGrantedEvenOnARetry() {
    voter.directoryFsync().fail();
    assertThrows(IOException.class, this::requestVote);
    assertThrows(IOException.class, this::requestVote);
    assertEquals(List.of(Fault.Cause.LOG_FAILED), voter.faults().causes());
  }

  @Test
  void aCandidateFsyncsItsOwnVoteBeforeItRequestsOthers() throws Exception {
    candidate.directoryFsync().stall();
    candidate.start(cluster.group());
    candidate.directoryFsync().awaitCaller();
    assertStored(candidate, 1);
    assertEquals(0, voter.division().getInfo().getCurrentTerm());
    candidate.directoryFsync().resume();
    assertEquals(candidate, cluster.leader());
  }

  @Test
  void aLateElectionThreadNeitherErasesAVoteNorLeads() throws Exception {
    requestVote();
    var log = voter.division().getRaftLog();
    log.persistMetadata(RaftStorageMetadata.valueOf(TERM - 1, voter.peer().getId()));
    log.persistMetadata(RaftStorageMetadata.valueOf(TERM, null));
    assertStored(voter, TERM);
    assertThrows(
        IllegalStateException.class,
        () -> voter.machine().notifyLeaderChanged(voter.id(), voter.peer().getId()));
    assertEquals(List.of(Fault.Cause.UNEXPECTED), voter.faults().causes());
  }

  @Test
  void aMemberWithAQueuedTruncationRequestsNoVotesAndRefusesATransfer() throws Exception {
    RaftServer server = GuardedGrpc.guard(voter.server());
    server.appendEntriesAsync(entriesOfTerm(1, 1, 1)).get();
    voter.directoryFsync().stall();
    var _ = server.appendEntriesAsync(entriesOfTerm(1, 1, 1, 2));
    voter.directoryFsync().awaitCaller();
    Future<?> replaced = server.appendEntriesAsync(entriesOfTerm(1, TERM));
    assertEquals(2, voter.syncedIndex(), "beyond the log's end");

    var preVote =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(voter, candidate))
            .setPreVote(true)
            .build();
    IOException refusal =
        assertThrows(IOException.class, () -> server.getServerRpc().requestVote(preVote));
    assertEquals(
        "this member can't run for election while it writes its log", refusal.getMessage());
    var transfer =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(header(candidate, voter))
            .setLeaderLastEntry(TermIndexProto.newBuilder().setTerm(TERM).setIndex(1))
            .build();
    assertThrows(IOException.class, () -> server.startLeaderElection(transfer));
    assertEquals(TERM, voter.division().getInfo().getCurrentTerm());
    assertFalse(replaced.isDone());

    voter.directoryFsync().resume();
    replaced.get();
    assertTrue(server.startLeaderElection(transfer).getServerReply().getSuccess());
  }

  private RequestVoteReplyProto requestVote() throws IOException {
    return GuardedGrpc.guard(voter.server())
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(candidate, voter))
                .setCandidateTerm(TERM)
                .build());
  }

  /** A whole log, with one entry for each given term. */
  private AppendEntriesRequestProto entriesOfTerm(long... terms) {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header(candidate, voter))
            .setLeaderTerm(TERM)
            .setLeaderCommit(-1);
    for (int index = 0; index < terms.length; index++) {
      request.addEntries(
          LogEntryProto.newBuilder()
              .setTerm(terms[index])
              .setIndex(index)
              .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1)));
    }
    return request.build();
  }

  private static RaftRpcRequestProto header(Member from, Member to) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(from.peer().getId().toByteString())
        .setReplyId(to.peer().getId().toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(TestCluster.GROUP_ID.toByteString()))
        .build();
  }

  private void assertStored(Member member, long term) throws IOException {
    Path current = member.division().getRaftStorage().getStorageDir().getCurrentDir().toPath();
    List<String> lines = Files.readAllLines(current.resolve("raft-meta"));
    assertTrue(
        lines.containsAll(List.of("term=" + term, "votedFor=" + candidate.name())),
        lines::toString);
  }
}
