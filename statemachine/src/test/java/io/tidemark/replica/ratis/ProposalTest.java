package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a single member handles requests. */
class ProposalTest {

  @TempDir static Path home;
  static TestCluster cluster;
  static Member member;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster(home, 1).ledBy(1).started();
    member = cluster.leader();
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
    assertEquals(List.<Fault>of(), member.faults().all());
  }

  @Test
  void aProposalTakesOneLogIndexAndItsReplyCarriesTheOutcome() throws Exception {
    long before = member.applied().index();
    List<Reply> replies = cluster.propose(Proposal.registration("reply", ""));
    assertEquals(before + 1, member.applied().index(), "the proposal added more than one entry");
    assertEquals(1, replies.getFirst().nonce());
    assertInstanceOf(IncarnationOutcome.IncarnationRegistered.class, replies.getFirst().outcome());
  }

  @Test
  void anOversizedEntryIsRefusedAndTheLeaderContinues() throws Exception {
    long before = member.applied().index();
    RaftClientReply reply = cluster.submit(new byte[ReplicaStateMachine.ENTRY_BYTES_MAX + 1]);
    assertFalse(reply.isSuccess());
    assertTrue(reply.getException().getMessage().contains("over the limit of 4194304"));
    assertRefusedWithoutTrace(before);
  }

  @Test
  void theLargestEntryFitsWithinTheLimitsOfRatis() {
    assertTrue(ReplicaStateMachine.ENTRY_BYTES_MAX + (64 << 10) < RaftSettings.APPEND_BYTES_MAX);
  }

  @Test
  void aMalformedEntryIsRefusedAndTheLeaderContinues() throws Exception {
    long before = member.applied().index();
    RaftClientReply reply = cluster.submit(new byte[] {1, 2, 3});
    assertFalse(reply.isSuccess());
    assertInstanceOf(EntryRefusedException.class, reply.getException().getCause());
    assertRefusedWithoutTrace(before);
  }

  /** The reason why a node never uses a pair of client id and call id for two entries. */
  @Test
  void anEntryThatReusesACallIdGetsTheReplyOfTheFirstEntry() throws Exception {
    ClientId client = ClientId.randomId();
    RaftClientReply first =
        submit(Proposal.write(member.id(), client, 7, Proposal.registration("first", "")));
    long before = member.applied().index();
    RaftClientReply second =
        submit(Proposal.write(member.id(), client, 7, Proposal.registration("second", "")));
    assertEquals(first.getMessage().getContent(), second.getMessage().getContent());
    assertEquals(first.getLogIndex(), second.getLogIndex());
    assertEquals(before, member.applied().index(), "the second entry reached the log");
  }

  @Test
  void aReadReturnsTheAppliedPosition() throws Exception {
    cluster.propose(Proposal.registration("read", ""));
    RaftClientReply reply = cluster.read(member);
    assertEquals(member.applied(), PositionMessage.decode(reply.getMessage()));
  }

  private static RaftClientReply submit(RaftClientRequest request) throws Exception {
    return member
        .server()
        .submitClientRequestAsync(request)
        .get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static void assertRefusedWithoutTrace(long before) throws Exception {
    assertEquals(before, member.applied().index());
    assertTrue(member.leads());
    cluster.propose(Proposal.registration("after " + before, ""));
    assertEquals(before + 1, member.applied().index());
  }
}
