package io.tidemark.core.transaction;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps finished compensations from filling their table, which is much smaller than that of the
 * transactions. While it is more than half full, transactions with compensations are deleted after
 * their minimum retention. A stored cursor cycles through the table, a few sagas at a time.
 */
public final class CompensationSweep {

  /** Where the next sweep starts; absent for the start of the table. */
  public static final TableId<OneRow, CompensationKey> CURSOR =
      new TableId<>("compensation_sweep", 45, FeatureLevel.COMPENSATION_SWEEP, 1);

  /** How many sagas a command that adds compensations visits, so that deletion outpaces growth. */
  static final int SAGAS_MAX = 8;

  private CompensationSweep() {}

  /** Visits the next sagas if room is needed, and deletes those that may be deleted. */
  public static void run(Transition transition, int sagasMax) {
    if (transition.featureLevel() >= FeatureLevel.COMPENSATION_SWEEP
        && transition.view().table(CompensationRecord.TABLE).rows()
            > CompensationRecord.TABLE.userRowsMax() / 2) {
      sweep(transition, sagasMax);
    }
  }

  private static void sweep(Transition transition, int sagasMax) {
    CompensationKey stored = transition.view().table(CURSOR).get(OneRow.KEY);
    CompensationKey cursor = stored;
    for (int i = 0; i < sagasMax; i++) {
      CompensationKey next = firstFrom(transition.view(), cursor);
      if (next == null) {
        cursor = null;
        break;
      }
      deleteIfOver(transition, next);
      cursor = new CompensationKey(next.tenant(), next.saga(), Compensation.COUNT_MAX + 1);
    }
    if (cursor != null) {
      transition.put(CURSOR, OneRow.KEY, cursor);
    } else if (stored != null) {
      transition.delete(CURSOR, OneRow.KEY, stored);
    }
  }

  private static @Nullable CompensationKey firstFrom(View view, @Nullable CompensationKey from) {
    List<CompensationKey> found = new ArrayList<>(1);
    if (from == null) {
      view.table(CompensationRecord.TABLE).scanAll((key, _) -> !found.add(key));
    } else {
      view.table(CompensationRecord.TABLE).scan(from, (key, _) -> !found.add(key));
    }
    return found.isEmpty() ? null : found.getFirst();
  }

  private static void deleteIfOver(Transition transition, CompensationKey first) {
    CompensationRecord compensation = CompensationRules.stored(transition, first);
    if (!compensation.state().isOver()) {
      return;
    }
    TransactionKey key = new TransactionKey(first.tenant(), compensation.transaction());
    TransactionRecord known = transition.view().table(TransactionRecord.TABLE).get(key);
    if (known != null
        && known.saga().equals(first.saga())
        && !known.isUndecided()
        && known.endMillis() <= transition.servedMillis()
        && !CompensationRules.isUnfinished(transition, key.tenant(), known.saga())) {
      TransactionEnds.delete(transition, key, known);
    }
  }
}
