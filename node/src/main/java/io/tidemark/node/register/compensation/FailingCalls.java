package io.tidemark.node.register.compensation;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;

/** Finds the compensations whose calls keep failing, but that aren't dead yet. */
public final class FailingCalls {

  /** Fewer failures are usual while a receiver restarts. */
  private static final int FAILURES_MIN = 3;

  private static final int SCANNED_MAX = 10_000;

  private FailingCalls() {}

  /**
   * A compensation that keeps failing.
   *
   * @param scope that of its transaction, which decides who may read it
   */
  public record FailingCall(
      CompensationKey key, String transaction, TransactionScope scope, int failures) {}

  /** Returns those among the calls that are due next, in all tenants, the most failures first. */
  public static List<FailingCall> find(View view) {
    List<CompensationKey> due = new ArrayList<>();
    view.table(CompensationTurn.TABLE)
        .scanAll((turn, _) -> due.add(turn.compensation()) && due.size() < SCANNED_MAX);
    List<FailingCall> failing = new ArrayList<>();
    for (CompensationKey key : due) {
      CompensationRecord known = view.table(CompensationRecord.TABLE).get(key);
      if (known != null && isFailing(known)) {
        failing.add(
            new FailingCall(
                key,
                known.transaction(),
                CompensationService.scope(view, key.tenant(), known),
                failures(known)));
      }
    }
    return failing.stream()
        .sorted(Comparator.comparingInt(FailingCall::failures).reversed())
        .toList();
  }

  /** Visits those of one tenant in the order of their keys, until the visitor returns false. */
  static void scan(
      View view, TenantId tenant, BiPredicate<CompensationKey, CompensationRecord> visitor) {
    for (CompensationKey key : find(view).stream().map(FailingCall::key).sorted().toList()) {
      if (key.tenant().equals(tenant)
          && !visitor.test(
              key, Objects.requireNonNull(view.table(CompensationRecord.TABLE).get(key)))) {
        return;
      }
    }
  }

  static boolean isFailing(CompensationRecord known) {
    return known.state() == CompensationState.PENDING && failures(known) >= FAILURES_MIN;
  }

  private static int failures(CompensationRecord known) {
    return known.schedule().attempts() - (known.schedule().underway() ? 1 : 0);
  }
}
