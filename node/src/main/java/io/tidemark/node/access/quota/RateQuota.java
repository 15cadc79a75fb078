package io.tidemark.node.access.quota;

import io.tidemark.clock.Ticker;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;

/**
 * A token bucket that limits IDs per second on this node. A request may overdraw the bucket, and
 * later requests are refused until the debt is repaid. A request for more than one second's worth
 * of IDs can therefore succeed.
 */
final class RateQuota implements IdQuota {

  private static final double NANOS_PER_SECOND = 1e9;

  private final String owner;
  private final long perSecond;
  private final Balance balance;

  RateQuota(String owner, long perSecond, Ticker ticker) {
    this(owner, perSecond, new Balance(perSecond, ticker));
  }

  private RateQuota(String owner, long perSecond, Balance balance) {
    this.owner = owner;
    this.perSecond = perSecond;
    this.balance = balance;
  }

  /**
   * Returns a quota with this rate that draws on the same balance. This one keeps its rate, so a
   * caller that was looked up late can't impose an outdated rate on the others.
   */
  RateQuota at(long idsPerSecond) {
    return idsPerSecond == perSecond ? this : new RateQuota(owner, idsPerSecond, balance);
  }

  long perSecond() {
    return perSecond;
  }

  @Override
  public Result<Long> tryTake(int count) {
    double left = balance.take(count, perSecond);
    if (left <= 0) {
      return Result.failure(
          Problem.limited(
              "%s may have %d IDs a second from each node".formatted(owner, perSecond),
              (int) Math.min(Integer.MAX_VALUE, 1 + (long) (-left / perSecond))));
    }
    return GRANTED;
  }

  @Override
  public void refund(int count, long day) {
    balance.refund(count);
  }

  @Override
  public Result<Long> take(int count) {
    return tryTake(count);
  }

  @Override
  public IdQuota rate() {
    return this;
  }

  private static final class Balance {
    private final Ticker ticker;
    private double left;
    private long lastNanos;

    Balance(long left, Ticker ticker) {
      this.ticker = ticker;
      this.left = left;
      this.lastNanos = ticker.nanos();
    }

    /** Returns what was left, and charges the IDs if that is positive. */
    synchronized double take(int count, long perSecond) {
      long now = ticker.nanos();
      double before =
          Math.min((double) perSecond, left + (now - lastNanos) / NANOS_PER_SECOND * perSecond);
      lastNanos = now;
      left = before > 0 ? before - count : before;
      return before;
    }

    synchronized void refund(int count) {
      left += count;
    }
  }
}
