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
  private final Ticker ticker;
  private double left;
  private long lastNanos;

  RateQuota(String owner, long perSecond, Ticker ticker) {
    this.owner = owner;
    this.perSecond = perSecond;
    this.ticker = ticker;
    this.left = perSecond;
    this.lastNanos = ticker.nanos();
  }

  long perSecond() {
    return perSecond;
  }

  @Override
  public synchronized Result<Long> tryTake(int count) {
    long now = ticker.nanos();
    left = Math.min((double) perSecond, left + (now - lastNanos) / NANOS_PER_SECOND * perSecond);
    lastNanos = now;
    if (left <= 0) {
      return Result.failure(
          Problem.limited(
              "%s may have %d IDs a second from each node".formatted(owner, perSecond),
              (int) Math.min(Integer.MAX_VALUE, 1 + (long) (-left / perSecond))));
    }
    left -= count;
    return GRANTED;
  }

  @Override
  public synchronized void refund(int count, long day) {
    left += count;
  }

  @Override
  public Result<Long> take(int count) {
    return tryTake(count);
  }

  @Override
  public IdQuota rate() {
    return this;
  }
}
