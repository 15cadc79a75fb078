package io.tidemark.node.access.quota;

import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Result;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Two quotas that both apply. */
record CombinedQuota(IdQuota first, IdQuota second) implements IdQuota {

  /** Combines two quotas, omitting one that is unlimited. */
  static IdQuota of(IdQuota first, IdQuota second) {
    if (first.equals(UNLIMITED)) {
      return second;
    }
    return second.equals(UNLIMITED) ? first : new CombinedQuota(first, second);
  }

  @Override
  public @Nullable Result<Long> tryTake(int count) {
    Result<Long> taken = first.tryTake(count);
    return taken instanceof Result.Success<Long>(Long day)
        ? joined(day, second.tryTake(count), count)
        : taken;
  }

  @Override
  public Result<Long> take(int count) {
    Result<Long> taken = first.take(count);
    return taken instanceof Result.Success<Long>(Long day)
        ? Objects.requireNonNull(joined(day, second.take(count), count))
        : taken;
  }

  /** Refunds both. At most one of them is a daily quota; the other ignores the day. */
  @Override
  public void refund(int count, long day) {
    first.refund(count, day);
    second.refund(count, day);
  }

  @Override
  public IdQuota rate() {
    return of(first.rate(), second.rate());
  }

  /** Refunds the first quota if the second one refuses or can't decide without blocking. */
  private @Nullable Result<Long> joined(long day, @Nullable Result<Long> ofSecond, int count) {
    if (!(ofSecond instanceof Result.Success<Long>(Long other))) {
      first.refund(count, day);
      return ofSecond;
    }
    return other == ANY_DAY && day != ANY_DAY ? Result.of(day) : ofSecond;
  }
}
