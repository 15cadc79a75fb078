package io.tidemark.node.access.quota;

/**
 * Keeps the shares of a daily quota small compared with what this process has used. A process that
 * ends strands the rest of its share, and issuers come and go all day. Thread-safe.
 */
public final class GrowingShares implements DailyQuota.Shares {
  private static final long FIRST_SHARE = 100;

  /** A share is at most this fraction of what the process has taken on the same day. */
  private static final long FRACTION = 10;

  private final DailyQuota.Shares shares;
  private long day;
  private long taken;

  public GrowingShares(DailyQuota.Shares shares) {
    this.shares = shares;
  }

  @Override
  public DailyQuota.Share take(long min, long wanted) {
    DailyQuota.Share share = shares.take(min, Math.max(min, Math.min(wanted, shareMax())));
    count(share);
    return share;
  }

  private synchronized long shareMax() {
    return Math.max(FIRST_SHARE, taken / FRACTION);
  }

  private synchronized void count(DailyQuota.Share share) {
    taken = share.count() + (share.day() == day ? taken : 0);
    day = share.day();
  }
}
