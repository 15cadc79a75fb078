package io.tidemark.node.cluster.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.value.NodeName;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadIndexesTest {

  private final FakeRaft raft = new FakeRaft();
  private final ReadIndexes indexes = new ReadIndexes(raft);

  @Test
  void anIndexIsConfirmedOnceAMajorityIsAtNoLaterTerm() {
    CompletableFuture<Long> index = indexes.confirm(Map.of());
    assertFalse(index.isDone());
    raft.respond("n3", 5);
    assertEquals(70, index.join());
  }

  @Test
  void aVoterThatIsStillAtAnEarlierTermAlsoConfirms() {
    CompletableFuture<Long> index = indexes.confirm(Map.of());
    raft.respond("n2", 4);
    assertEquals(70, index.join());
  }

  @Test
  void aDeposedLeaderIsNotConfirmedThoughTheSameIndexWasBefore() {
    CompletableFuture<Long> before = indexes.confirm(Map.of());
    raft.respond("n2", 5);
    assertEquals(70, before.join());

    CompletableFuture<Long> after = indexes.confirm(Map.of());
    raft.respond("n2", 6);
    assertFalse(after.isDone());
    raft.respond("n3", 6);
    assertEquals(ReadIndexes.UNCONFIRMED, after.join());
  }

  @Test
  void silentVotersAndThoseThatDoNotRunRaftConfirmNothing() {
    CompletableFuture<Long> index = indexes.confirm(Map.of());
    raft.respond("n2", -1);
    raft.fail("n3");
    assertEquals(ReadIndexes.UNCONFIRMED, index.join());
  }

  @Test
  void theLastResponseCountsEvenIfTheOtherVoterFailedFirst() {
    CompletableFuture<Long> index = indexes.confirm(Map.of());
    raft.fail("n2");
    raft.respond("n3", 5);
    assertEquals(70, index.join());
  }

  @Test
  void aNodeThatDoesNotLeadOrHasNotCommittedInItsTermConfirmsNothing() {
    raft.leaderReady = false;
    assertEquals(ReadIndexes.UNCONFIRMED, indexes.confirm(Map.of()).join());
  }

  @Test
  void aTermChangeDuringTheRoundConfirmsNothing() {
    CompletableFuture<Long> index = indexes.confirm(Map.of());
    raft.term = 6;
    raft.respond("n2", 5);
    raft.respond("n3", 5);
    assertEquals(ReadIndexes.UNCONFIRMED, index.join());
  }

  @Test
  void theReadersOwnTermCompletesAMajorityUnlessItIsLater() {
    assertEquals(70, indexes.confirm(Map.of(new NodeName("n2"), 5L)).getNow(0L));

    CompletableFuture<Long> index = indexes.confirm(Map.of(new NodeName("n2"), 6L));
    raft.fail("n2");
    raft.fail("n3");
    assertEquals(ReadIndexes.UNCONFIRMED, index.join());
  }

  @Test
  void aSingleVoterIsItsOwnMajority() {
    raft.voters = 1;
    assertEquals(70, indexes.confirm(Map.of()).join());
  }

  /**
   * The leader n1 of term 5 with commit index 70, and two voters whose responses the test controls.
   */
  private static final class FakeRaft implements ReadIndexes.Raft {

    boolean leaderReady = true;
    long term = 5;
    int voters = 3;
    private SortedMap<NodeName, CompletableFuture<Long>> inquiries = new TreeMap<>();

    void respond(String voter, long itsTerm) {
      inquiry(voter).complete(itsTerm);
    }

    void fail(String voter) {
      inquiry(voter).completeExceptionally(new IllegalStateException("silent"));
    }

    private CompletableFuture<Long> inquiry(String voter) {
      CompletableFuture<Long> inquiry = inquiries.get(new NodeName(voter));
      if (inquiry == null) {
        throw new IllegalStateException(voter + " was not asked");
      }
      return inquiry;
    }

    @Override
    public NodeName self() {
      return new NodeName("n1");
    }

    @Override
    public boolean isLeaderReady() {
      return leaderReady;
    }

    @Override
    public long term() {
      return term;
    }

    @Override
    public long commitIndex() {
      return 70;
    }

    @Override
    public boolean isMajority(Set<NodeName> members) {
      return members.size() > voters / 2;
    }

    @Override
    public SortedMap<NodeName, CompletableFuture<Long>> askForTerms() {
      inquiries = new TreeMap<>();
      inquiries.put(new NodeName("n2"), new CompletableFuture<>());
      inquiries.put(new NodeName("n3"), new CompletableFuture<>());
      return inquiries;
    }
  }
}
