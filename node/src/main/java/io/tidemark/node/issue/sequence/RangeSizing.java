package io.tidemark.node.issue.sequence;

import io.tidemark.core.namespace.SequenceRule;

/**
 * Decides when a node reserves values of a line, and how many.
 *
 * <ol>
 *   <li>It reserves what the waiting requests need. If the line can't serve them all, it reserves
 *       for the smallest one, or nothing if even that is too large.
 *   <li>It reserves in advance only for a {@linkplain Demand#isBusy busy} sequence, and only enough
 *       to cover the demand.
 *   <li>An advance reservation is limited to a fair share of the remaining values, and excludes the
 *       last {@link #LAST_VALUES}, which stay available to every node.
 * </ol>
 */
final class RangeSizing {

  /**
   * While the active range has more values left than this, requests for a single value check the
   * holdings only every {@link #CHECK_INTERVAL} values.
   */
  static final int MUCH_LEFT = 1_024;

  static final int CHECK_INTERVAL = 16;

  /** This many values at the end of a line are never reserved in advance. */
  static final int LAST_VALUES = 1_000;

  /** A node holds in advance at most the remaining values divided by this. */
  private static final int SHARES = 16;

  /** The rule's minimum range size applies only if it is at most this many times the demand. */
  private static final int STRETCH_MAX = 10;

  private final SequenceRule rule;
  private final Demand demand;

  /**
   * Creates the policy.
   *
   * @param rule the rule with its bounds resolved
   */
  RangeSizing(SequenceRule rule, Demand demand) {
    this.rule = rule;
    this.demand = demand;
  }

  /**
   * Returns whether the holdings could not serve the recent requests again, or will soon be too
   * small for the current rate.
   */
  boolean isShort(long held, long nowNanos) {
    if (!demand.isBusy(nowNanos)) {
      return false;
    }
    long covering = demand.covering(nowNanos);
    long lately = demand.recentlyIssued(nowNanos);
    // With infrequent checks, demand can rise and holdings can shrink by CHECK_INTERVAL before the
    // next one.
    long unseen = lately < MUCH_LEFT ? 0 : 2 * CHECK_INTERVAL;
    long enough = Math.max(lately + unseen, covering - covering / 4);
    return held < Math.min(enough, rule.rangeSize().max());
  }

  /**
   * Returns how many values to reserve now; 0 if enough are held.
   *
   * @param left how many values are unreserved, as far as this node knows
   */
  long wanted(AwaitedValues.Balance balance, long left, long nowNanos) {
    if (balance.missing() > left) {
      // Not all requests can be served; leave the rest for other nodes.
      long fewest = balance.fewestMissing();
      return fewest > left ? 0 : Math.min(fewest, rule.rangeSize().max());
    }
    long spare = balance.spare();
    long ahead = isShort(spare, nowNanos) ? ahead(spare, left, nowNanos) : 0;
    return Math.min(balance.missing() + ahead, rule.rangeSize().max());
  }

  /**
   * Returns the most values that a node can have held. It reserves only while it holds less than
   * the demand, and then at least the demand, or else over a quarter of its share.
   *
   * @param last the size of its last reservation
   * @param left how many values have been unreserved at some time since
   */
  static long heldMax(long last, long left) {
    boolean mayHaveBeenCut = (left - LAST_VALUES) / SHARES <= 4 * last;
    return (mayHaveBeenCut ? 4 : 2) * last + (last < MUCH_LEFT ? 0 : 2 * CHECK_INTERVAL);
  }

  private long ahead(long held, long left, long nowNanos) {
    long covering = demand.covering(nowNanos);
    long size = covering >= rule.rangeSize().min() / STRETCH_MAX ? rule.rangeSize().min() : 0;
    long share = Math.max(0, left - LAST_VALUES) / SHARES;
    long room = share - held;
    return room <= share / 4 ? 0 : Math.min(Math.max(covering, size), room);
  }
}
