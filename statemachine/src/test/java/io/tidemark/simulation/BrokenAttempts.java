package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.transaction.TransactionState;
import java.util.List;

/** A core that doesn't distinguish the attempts of a transaction. */
final class BrokenAttempts {

  private BrokenAttempts() {}

  /** Treats whichever attempt a command names as the current one. */
  static final Decider ACCEPTS_ANY_ATTEMPT =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof TransactionCommand command
              && command.attempt() != TransactionAttempts.NONE) {
            TransactionKey key = new TransactionKey(envelope.tenant(), command.id());
            TransactionRecord row = tables.table(TransactionRecord.TABLE).get(key);
            if (row != null && row.state() == TransactionState.OPEN) {
              tables.table(TransactionRecord.TABLE).put(key, openedAt(row, command.attempt()));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  private static TransactionRecord openedAt(TransactionRecord row, long millis) {
    return new TransactionRecord(
        row.id(),
        row.state(),
        row.items(),
        new Opening(row.opening().ref(), millis, Origin.impliedBy(row.items())),
        row.endMillis(),
        new Ending(row.ending().millis(), row.ending().reason(), row.ending().by(), null),
        row.saga(),
        List.of());
  }
}
