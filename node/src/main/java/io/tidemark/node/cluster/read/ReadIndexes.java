package io.tidemark.node.cluster.read;

import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leader's half of a linearizable read (Ongaro, "Consensus: Bridging Theory and Practice",
 * section 6.4). The read index is the commit index, confirmed by a majority that knows no later
 * term.
 *
 * <p>Ratis 3.3.1 implements this too, but it returns an index that it has confirmed once without
 * contacting the followers again (ReadIndexHeartbeats.ackedCommitIndex). A deposed leader that has
 * not noticed yet would serve stale reads. This class contacts the voters in every round.
 *
 * <p>Correctness: every counted voter has read its term after the read began, and that term is no
 * later than this leader's. If a leader of a later term had committed anything before the read
 * began, a majority would have voted for it, and one of those voters would be among the counted
 * ones.
 */
public final class ReadIndexes {

  /** The result if no majority confirmed the index. */
  public static final long UNCONFIRMED = -1;

  private final Raft raft;

  /** The operations on Raft and the other voters that this class needs. */
  public interface Raft {

    NodeName self();

    /** Returns whether this node is the leader and has committed an entry in its own term. */
    boolean isLeaderReady();

    long term();

    long commitIndex();

    boolean isMajority(Set<NodeName> members);

    /**
     * Asks the other voters for their terms. Each future completes within a bounded time, and fails
     * or is negative if its voter reports none.
     */
    Map<NodeName, CompletableFuture<Long>> askForTerms();
  }

  public ReadIndexes(Raft raft) {
    this.raft = raft;
  }

  /**
   * Completes normally, within a bounded time, with an index or {@link #UNCONFIRMED}.
   *
   * @param reported terms that members have read after the read began
   */
  public CompletableFuture<Long> confirm(Map<NodeName, Long> reported) {
    long term = raft.term();
    boolean isLeaderReady = raft.isLeaderReady();
    // Read after the readiness check: a leader that has not committed in its term may not know
    // of all commits.
    long commitIndex = raft.commitIndex();
    if (!isLeaderReady || raft.term() != term) {
      return CompletableFuture.completedFuture(UNCONFIRMED);
    }
    Set<NodeName> confirmed = ConcurrentHashMap.newKeySet();
    confirmed.add(raft.self());
    reported.forEach((voter, itsTerm) -> {
      if (confirms(itsTerm, term)) {
        confirmed.add(voter);
      }
    });
    CompletableFuture<Long> result = new CompletableFuture<>();
    if (raft.isMajority(confirmed)) {
      result.complete(commitIndex);
      return result;
    }
    Map<NodeName, CompletableFuture<Long>> inquiries = raft.askForTerms();
    // Wait for the counting stages rather than for the responses. Dependents of one future run
    // in no fixed order, so the last response could be counted too late.
    List<CompletableFuture<?>> counted = new ArrayList<>();
    for (Map.Entry<NodeName, CompletableFuture<Long>> inquiry : inquiries.entrySet()) {
      counted.add(
          inquiry
              .getValue()
              .thenAccept(itsTerm -> {
                if (confirms(itsTerm, term)) {
                  confirmed.add(inquiry.getKey());
                  if (raft.isMajority(confirmed) && raft.term() == term) {
                    result.complete(commitIndex);
                  }
                }
              }));
    }
    var _ =
        CompletableFuture.allOf(counted.toArray(CompletableFuture[]::new))
            .whenComplete((done, thrown) -> result.complete(UNCONFIRMED));
    return result;
  }

  /** Term -1 is a voter that is not running Raft yet, and has not read its term from disk. */
  private static boolean confirms(long voterTerm, long leaderTerm) {
    return voterTerm >= 0 && voterTerm <= leaderTerm;
  }
}
