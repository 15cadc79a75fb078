package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationRecord.CallSchedule;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Like {@link BrokenCore}, for the compensation rules. */
final class BrokenCompensations {

  private BrokenCompensations() {}

  /** Treats a started call as if it had succeeded. */
  static final Decider CALLS_AT_MOST_ONCE =
      (tables, position, entry) -> {
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof CompensationCommand.BeginCall begin) {
            CompensationKey key =
                new CompensationKey(envelope.tenant(), begin.saga(), begin.step());
            CompensationRecord called = tables.table(CompensationRecord.TABLE).get(key);
            if (called != null && called.schedule().underway()) {
              replace(tables, key, called, CompensationState.DONE, 0);
            }
          }
        }
        return replies;
      };

  /** Calls again immediately, even while a response is pending. */
  static final Decider AWAITS_NO_RESPONSE =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof CompensationCommand.BeginCall begin) {
            CompensationKey key =
                new CompensationKey(envelope.tenant(), begin.saga(), begin.step());
            CompensationRecord called = tables.table(CompensationRecord.TABLE).get(key);
            if (called != null && called.schedule().underway()) {
              replace(tables, key, called, CompensationState.PENDING, 1);
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Also compensates committed transactions. */
  static final Decider COMPENSATES_COMMITTED =
      (tables, position, entry) -> {
        Map<CompensationKey, CompensationRecord> open = new TreeMap<>();
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof TransactionCommand.Commit commit) {
            TransactionRecord transaction =
                tables
                    .table(TransactionRecord.TABLE)
                    .get(new TransactionKey(envelope.tenant(), commit.id()));
            if (transaction != null && !transaction.saga().isEmpty()) {
              CompensationRecord.scan(
                  tables,
                  envelope.tenant(),
                  transaction.saga(),
                  (key, row) ->
                      row.state() != CompensationState.WAITING || open.put(key, row) == null);
            }
          }
        }
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        open.forEach((key, row) -> {
          if (tables.table(CompensationRecord.TABLE).get(key) == null) {
            replace(tables, key, row, CompensationState.PENDING, 1);
          }
        });
        return replies;
      };

  private static void replace(
      Tables tables,
      CompensationKey key,
      CompensationRecord before,
      CompensationState as,
      long dueMillis) {
    tables
        .table(CompensationRecord.TABLE)
        .put(
            key,
            new CompensationRecord(
                before.transaction(),
                before.call(),
                as,
                new CallSchedule(
                    before.schedule().attempts(),
                    before.schedule().attemptsBeforeRetry(),
                    false,
                    dueMillis),
                before.result(),
                before.changedMillis(),
                before.by()));
    if (before.state() == CompensationState.PENDING) {
      tables
          .table(CompensationTurn.TABLE)
          .delete(new CompensationTurn(before.schedule().dueMillis(), key));
    }
    if (as == CompensationState.PENDING) {
      tables.table(CompensationTurn.TABLE).put(new CompensationTurn(dueMillis, key), OneRow.KEY);
    }
  }
}
