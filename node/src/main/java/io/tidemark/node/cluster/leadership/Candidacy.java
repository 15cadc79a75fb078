package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Keeps leadership from going to a sick member. It may have the longest log, so that no other can
 * win. Therefore it stays out of an election for only ten election timeouts.
 *
 * <ol>
 *   <li>One whose applying hangs asks for no votes. If it is elected after all, it passes its log
 *       on and then gives way.
 *   <li>One that gave way because of its network asks for none until another leader has committed.
 *       It also reports itself unfit to lead for ten minutes, so nobody hands over to it.
 * </ol>
 *
 * <p>Thread-safe. Time is counted in polls.
 */
public final class Candidacy {

  private static final int ELECTION_TIMEOUTS_MAX = 10;
  private static final long UNFIT_MILLIS = 600_000;

  private final long abstainMillisMax;
  private long nowMillis;
  private long abstainUntilMillis;
  private long unfitUntilMillis;
  private long leaderKnownMillis;
  private long committedAsLeader;
  private boolean replaced;
  private String reason = "";

  public Candidacy(long electionMillisMax) {
    abstainMillisMax = ELECTION_TIMEOUTS_MAX * electionMillisMax;
  }

  /** Records that this leader is about to give way. */
  synchronized void withdraw(String reason, long commitIndex) {
    this.reason = reason;
    replaced = false;
    committedAsLeader = commitIndex;
    abstainUntilMillis = nowMillis + abstainMillisMax;
    unfitUntilMillis = nowMillis + UNFIT_MILLIS;
  }

  /**
   * @param commitIndex the highest index that this member or another is known to have committed
   */
  synchronized void poll(NodeName self, @Nullable NodeName leader, long commitIndex) {
    nowMillis += ProgressWatch.POLL_MILLIS;
    if (leader != null) {
      leaderKnownMillis = nowMillis;
    }
    if (self.equals(leader)) {
      committedAsLeader = commitIndex;
    } else if (commitIndex > committedAsLeader) {
      replaced = true;
    }
  }

  synchronized boolean isAllowed(boolean applyingHangs) {
    if (applyingHangs && nowMillis - leaderKnownMillis < abstainMillisMax) {
      return false;
    }
    return replaced || nowMillis >= abstainUntilMillis;
  }

  /** Returns whether another leader has committed since this one last gave way. */
  synchronized boolean wasReplaced() {
    return replaced;
  }

  /** Returns why this member recently gave way, or an empty string. */
  synchronized String gaveWay() {
    return nowMillis < unfitUntilMillis ? reason : "";
  }
}
