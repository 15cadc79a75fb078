package io.tidemark.node.cluster.leadership;

/**
 * Keeps leadership from returning to a member that gave it up because of its network.
 *
 * <ol>
 *   <li>It has the longest log, and would win the election. So it asks for no votes until another
 *       leader has committed, or for ten election timeouts.
 *   <li>It reports itself unfit to lead for ten minutes, so nobody hands over to it. It can still
 *       be elected.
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
  synchronized void poll(boolean leads, long commitIndex) {
    nowMillis += ProgressWatch.POLL_MILLIS;
    if (leads) {
      committedAsLeader = commitIndex;
    } else if (commitIndex > committedAsLeader) {
      replaced = true;
    }
  }

  synchronized boolean isAllowed() {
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
