package io.tidemark.node.access;

import io.tidemark.node.service.Answer;
import io.tidemark.node.service.IdAllowance;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Two quotas that both apply. */
record BothAllowances(IdAllowance first, IdAllowance second) implements IdAllowance {

  /** Combines two quotas, omitting one that is unlimited. */
  static IdAllowance of(IdAllowance first, IdAllowance second) {
    if (first.equals(UNLIMITED)) {
      return second;
    }
    return second.equals(UNLIMITED) ? first : new BothAllowances(first, second);
  }

  @Override
  public @Nullable Answer<Long> tryTake(int count) {
    Answer<Long> taken = first.tryTake(count);
    return taken instanceof Answer.Granted<Long>(Long day)
        ? joined(day, second.tryTake(count), count)
        : taken;
  }

  @Override
  public Answer<Long> take(int count) {
    Answer<Long> taken = first.take(count);
    return taken instanceof Answer.Granted<Long>(Long day)
        ? Objects.requireNonNull(joined(day, second.take(count), count))
        : taken;
  }

  /** Refunds both. At most one of them is a daily quota; the other ignores the day. */
  @Override
  public void giveBack(int count, long day) {
    first.giveBack(count, day);
    second.giveBack(count, day);
  }

  /** Refunds the first quota if the second one refuses or can't decide without blocking. */
  private @Nullable Answer<Long> joined(long day, @Nullable Answer<Long> ofSecond, int count) {
    if (!(ofSecond instanceof Answer.Granted<Long>(Long other))) {
      first.giveBack(count, day);
      return ofSecond;
    }
    return other == ANY_DAY && day != ANY_DAY ? Answer.of(day) : ofSecond;
  }
}
