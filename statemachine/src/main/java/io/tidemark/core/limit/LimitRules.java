package io.tidemark.core.limit;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.Transition;

/**
 * Changes the limits of the history. A limit may be set below the current use. That stops growth,
 * and never shortens a promised retention.
 */
public final class LimitRules {

  private LimitRules() {}

  public static Outcome set(Transition transition, LimitCommand.SetLimits command) {
    HistoryLimits before = transition.limits();
    HistoryLimits next =
        new HistoryLimits(
            orElse(command.documents(), before.documents()),
            orElse(command.transactions(), before.transactions()),
            orElse(command.idempotencyRecords(), before.idempotencyRecords()));
    if (!isValid(next.documents())
        || !isValid(next.transactions())
        || !isValid(next.idempotencyRecords())) {
      return Outcome.Rejected.of(
          RejectionReason.BAD_COMMAND, "a limit must be within 1.." + HistoryLimits.MAX);
    }
    if (!next.equals(before)) {
      transition.put(HistoryLimits.TABLE, OneRow.KEY, next);
    }
    if (command.secondSpellings()) {
      SecondSpellings.allow(transition);
    }
    return new LimitOutcome.LimitsSet(next);
  }

  private static long orElse(long given, long current) {
    return given == LimitCommand.SetLimits.UNCHANGED ? current : given;
  }

  private static boolean isValid(long limit) {
    return limit >= 1 && limit <= HistoryLimits.MAX;
  }
}
