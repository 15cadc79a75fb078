package io.tidemark.node.access.quota;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's cluster-wide daily ID quota. Each node reserves shares of it through the log and
 * serves requests from them, so the limit is never exceeded and few requests wait. The unused part
 * of a share expires with its day.
 *
 * <ol>
 *   <li>IDs are charged to the day of their share. A refund on another day is lost.
 *   <li>Shares are reserved one at a time, each for all waiting requests, so that a burst of
 *       requests can't move the whole day's quota to one node.
 *   <li>Shares grow with what this process has reserved on the same day. A reserved ID counts as
 *       used, so that count must stay close to the truth.
 *   <li>Once the log refuses a request size, it is refused from memory until the day ends, so a
 *       client that keeps retrying adds nothing to the log.
 * </ol>
 */
public final class DailyQuota implements IdQuota {

  static final long DAY_MILLIS = 86_400_000;

  /** A share is at most the limit divided by this, unless waiting requests need more. */
  private static final long SHARES = 200;

  /** Shares double until they have this size. */
  private static final long SMALL_SHARE = 100;

  /** A larger share is what was reserved before, divided by this. */
  private static final long GROWTH_DIVISOR = 10;

  private final long perDay;
  private final long createdMillis;
  private final LongSupplier replicatedMillis;
  private final Shares shares;
  private final ReentrantLock reserving = new ReentrantLock();
  private final AtomicLong wanted = new AtomicLong();
  private volatile LastFailure last = new LastFailure(null);
  private long day = -1;
  private long left;
  private long reserved;
  private long usedUpDay = -1;
  private long refusedFrom;
  private String refusal = "";

  /** Port: reserves shares through the log. */
  @FunctionalInterface
  public interface Shares {
    /** Reserves between {@code min} and {@code wanted} IDs, or throws a problem. Blocks. */
    Share take(long min, long wanted);
  }

  /**
   * A number of IDs that may be issued on one day.
   *
   * @param day the UTC epoch day
   */
  public record Share(long day, long count) {}

  /** The last failure to reserve a share. Requests that were waiting at the time fail with it. */
  private static final class LastFailure {
    final @Nullable Problem problem;

    LastFailure(@Nullable Problem problem) {
      this.problem = problem;
    }
  }

  /** Creates the daily quota of a tenant. */
  DailyQuota(TenantRecord tenant, LongSupplier replicatedMillis, Shares shares) {
    this.perDay = tenant.limits().idsPerDay();
    this.createdMillis = tenant.createdMillis();
    this.replicatedMillis = replicatedMillis;
    this.shares = shares;
  }

  /** Returns whether the tenant still has this limit, and was not deleted and recreated. */
  boolean isOf(TenantRecord tenant) {
    return perDay == tenant.limits().idsPerDay() && createdMillis == tenant.createdMillis();
  }

  @Override
  public synchronized @Nullable Result<Long> tryTake(int count) {
    long now = replicatedMillis.getAsLong();
    long today = now / DAY_MILLIS;
    if (day == today && left >= count) {
      left -= count;
      return Result.of(day);
    }
    return usedUpDay == today && count >= refusedFrom
        ? Result.failure(exceeded(count, refusal, now))
        : null;
  }

  @Override
  public synchronized void refund(int count, long of) {
    if (of == day) {
      left += count;
    }
  }

  @Override
  public Result<Long> take(int count) {
    LastFailure before = last;
    wanted.addAndGet(count);
    reserving.lock();
    try {
      Result<Long> taken = tryTake(count);
      if (taken != null) {
        return taken;
      }
      LastFailure now = last;
      return now != before && now.problem != null
          ? Result.failure(now.problem)
          : reserveShare(count);
    } finally {
      reserving.unlock();
      wanted.addAndGet(-count);
    }
  }

  private Result<Long> reserveShare(int count) {
    long now = replicatedMillis.getAsLong();
    try {
      Share share = shares.take(count, Math.max(wanted.get(), shareSize(now / DAY_MILLIS)));
      add(share, count);
      return Result.of(share.day());
    } catch (ProblemException e) {
      Problem problem = e.problem();
      if (problem.code() == Problem.Code.LIMIT_REACHED) {
        refuse(now / DAY_MILLIS, count, problem.detail());
        return Result.failure(exceeded(count, problem.detail(), now));
      }
      last = new LastFailure(problem);
      return Result.failure(problem);
    }
  }

  /** Adds the size of a batch to the log's refusal, which states only the day's usage. */
  private Problem exceeded(int count, String usage, long nowMillis) {
    if (count > perDay) {
      return Problem.refused(
          Problem.Code.LIMIT_REACHED,
          "a batch of %d IDs is larger than the tenant's whole quota of %d IDs a day; request fewer, or have the quota raised"
              .formatted(count, perDay));
    }
    return Problem.limited(
        count == 1 ? usage : usage + "; too few are left for a batch of " + count,
        secondsLeft(nowMillis));
  }

  private synchronized long shareSize(long today) {
    long soFar = day >= today ? reserved : 0;
    return Math.min(
        perDay / SHARES, Math.max(Math.min(soFar, SMALL_SHARE), soFar / GROWTH_DIVISOR));
  }

  /** Adds a share to the balance, minus the IDs of the request that reserved it. */
  private synchronized void add(Share share, int used) {
    if (share.day() > day) {
      day = share.day();
      left = 0;
      reserved = 0;
    }
    if (share.day() == day) {
      left += share.count() - used;
      reserved += share.count();
    }
  }

  private synchronized void refuse(long today, int count, String detail) {
    refusedFrom = usedUpDay == today ? Math.min(refusedFrom, count) : count;
    usedUpDay = today;
    refusal = detail;
  }

  private static int secondsLeft(long millis) {
    return (int) ((DAY_MILLIS - millis % DAY_MILLIS + 999) / 1_000);
  }
}
