package io.tidemark.node.cluster.watch;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.Voters;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs which votes are missing while there is no leader. Raft itself is silent on a member that
 * doesn't run for election. Called at short intervals, by one thread.
 */
public final class ElectionWatch {

  /** Longer than an ordinary failover. */
  static final long QUIET_MILLIS = 10_000;

  static final long REPEAT_MILLIS = 60_000;

  private final Consumer<String> log;
  private long nextReportMillis;

  public ElectionWatch(long nowMillis, Consumer<String> log) {
    this.log = log;
    this.nextReportMillis = nowMillis + QUIET_MILLIS;
  }

  /**
   * @param leader the last one that this member has heard from, which may be gone
   * @param running the members that run Raft and respond, including this one
   */
  public void poll(
      long nowMillis, @Nullable NodeName leader, Voters voters, Set<NodeName> running) {
    // A node without a configuration waits to be added, and says so itself.
    if ((leader != null && running.contains(leader)) || voters.current().isEmpty()) {
      nextReportMillis = nowMillis + QUIET_MILLIS;
    } else if (nowMillis >= nextReportMillis) {
      nextReportMillis = nowMillis + REPEAT_MILLIS;
      log.accept(describe(voters, running));
    }
  }

  private static String describe(Voters voters, Set<NodeName> running) {
    SortedSet<NodeName> missing = new TreeSet<>(voters.current());
    missing.addAll(voters.previous());
    missing.removeAll(running);
    String needed = "there is no leader; an election needs " + majorityOf(voters.current());
    if (!voters.previous().isEmpty()) {
      needed += " and, while the members change, " + majorityOf(voters.previous());
    }
    if (!voters.isMajority(running)) {
      return "%s. The votes of %s are missing; start these nodes, or repair the network to them"
          .formatted(needed, missing);
    }
    return "%s. Enough voters respond, so see the rounds of the election in their logs%s"
        .formatted(needed, missing.isEmpty() ? "" : ", or start " + missing);
  }

  private static String majorityOf(Set<NodeName> voters) {
    return "%d of %s".formatted(voters.size() / 2 + 1, new TreeSet<>(voters));
  }
}
