package io.tidemark.simulation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.transaction.TransactionOutcome;
import java.util.ArrayList;
import java.util.List;

/** Checks that a tenant is billed for no replay and no rejected command. */
final class UsageLedger {

  private List<DailyUsage> last = List.of();

  /** Checks an entry. Without replies, it only notes the state. */
  void applied(List<Reply> replies, SimulatedStore after) {
    List<DailyUsage> now = new ArrayList<>();
    after.table(DailyUsage.TABLE).scanAll((_, usage) -> now.add(usage));
    if (!now.equals(last)
        && !replies.isEmpty()
        && replies.stream()
            .map(Reply::outcome)
            .allMatch(outcome -> isReplay(outcome) || outcome instanceof Outcome.Rejected)) {
      throw new InvariantViolation(
          Invariant.REPLAY_IS_FREE,
          "%s changed the usage from %s to %s".formatted(replies, last, now));
    }
    last = now;
  }

  static boolean isReplay(Outcome outcome) {
    return switch (outcome) {
      case IdempotentOutcome.Executed o -> o.replayed();
      case IdempotentOutcome.RefBound o -> o.replayed();
      case TransactionOutcome.TransactionStored o -> o.replayed();
      default -> false;
    };
  }
}
