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

/** Cores that each lack one rule about the attempts of a transaction. */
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
              tables
                  .table(TransactionRecord.TABLE)
                  .put(
                      key,
                      opened(
                          row,
                          command.attempt(),
                          row.opening().origin(),
                          row.opening().reopened()));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Lets a command without an attempt end a transaction that was reopened. */
  static final Decider FORGETS_REOPENING =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof TransactionCommand command) {
            TransactionKey key = new TransactionKey(envelope.tenant(), command.id());
            TransactionRecord row = tables.table(TransactionRecord.TABLE).get(key);
            if (row != null && row.opening().reopened() && !row.hasDocuments()) {
              tables
                  .table(TransactionRecord.TABLE)
                  .put(key, opened(row, row.attempt(), row.opening().origin(), false));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Lets a failing worker void the attempt that another worker has joined. */
  static final Decider FORGETS_SHARING =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof TransactionCommand.VoidTransaction command) {
            TransactionKey key = new TransactionKey(envelope.tenant(), command.id());
            TransactionRecord row = tables.table(TransactionRecord.TABLE).get(key);
            if (row != null && row.isShared() && !row.hasDocuments()) {
              tables
                  .table(TransactionRecord.TABLE)
                  .put(key, opened(row, row.attempt(), Origin.OPENED, row.opening().reopened()));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  private static TransactionRecord opened(
      TransactionRecord row, long millis, Origin origin, boolean reopened) {
    return new TransactionRecord(
        row.id(),
        row.state(),
        row.items(),
        new Opening(row.opening().ref(), millis, origin, row.opening().owner(), reopened),
        row.endMillis(),
        new Ending(row.ending().millis(), row.ending().reason(), row.ending().by(), null),
        row.saga(),
        List.of());
  }
}
