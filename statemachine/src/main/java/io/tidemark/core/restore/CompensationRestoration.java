package io.tidemark.core.restore;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Restores compensations that were in progress. They become dead until an operator decides, because
 * a step may have been undone manually and dismissed after the backup.
 */
final class CompensationRestoration {

  private static final String DETAIL = "restored: retry or dismiss";
  private static final int AT_ONCE_MAX = 10_000;

  private CompensationRestoration() {}

  static void applyTo(Tables tables) {
    List<CompensationTurn> some = turns(tables);
    while (!some.isEmpty()) {
      for (CompensationTurn turn : some) {
        tables.table(CompensationTurn.TABLE).delete(turn);
        markDead(tables, turn.compensation());
      }
      some = turns(tables);
    }
  }

  /**
   * Does the same for a transaction whose deadline had passed but which was still stored as open.
   */
  static void expired(Tables tables, TenantId tenant, TransactionRecord transaction) {
    int last = CompensationRules.callsOf(tables, tenant, transaction.saga()).size();
    markDead(tables, new CompensationKey(tenant, transaction.saga(), last));
  }

  /** Returns the next batch of pending compensations. A table can't be changed during a scan. */
  private static List<CompensationTurn> turns(Tables tables) {
    List<CompensationTurn> turns = new ArrayList<>();
    tables
        .table(CompensationTurn.TABLE)
        .scanAll((turn, row) -> turns.add(turn) && turns.size() < AT_ONCE_MAX);
    return turns;
  }

  private static void markDead(Tables tables, CompensationKey key) {
    CompensationRecord known = tables.table(CompensationRecord.TABLE).get(key);
    if (known == null) {
      throw new BrokenInvariantException("compensation %s is missing".formatted(key));
    }
    long now = tables.cluster().replicatedTimeMillis();
    tables
        .table(CompensationRecord.TABLE)
        .put(
            key,
            known.ended(CompensationState.DEAD, known.result().status(), DETAIL, now, known.by()));
    tables.table(CompensationRecord.DEAD).put(key, OneRow.KEY);
  }
}
