package io.tidemark.core.register;

import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RegisterEntry;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the register, whichever way it came. It has several IDs if one request asked for
 * them.
 *
 * @param range the values of a sequence; {@link TransactionItem#NONE} for other kinds
 * @param ids the IDs of other kinds; empty for a sequence
 * @param epoch the cluster's epoch at its issue; some templates print it
 * @param ref empty if it has none, or after erasure
 * @param transaction empty if it has none
 * @param reason why it was cancelled; may be empty
 * @param cancellation as far as its own record has it; see {@link Register#cancellation}
 * @param issuedMillis replicated time
 * @param by the principal as stored, to be resolved with {@link PersonRecord}; may be empty
 * @param key the key of its {@link RefRecord}; null if only its transaction records it
 */
public record Document(
    PeriodLabel label,
    IdRange range,
    List<String> ids,
    DocumentDetails details,
    long epoch,
    String ref,
    String transaction,
    boolean cancelled,
    String reason,
    @Nullable Cancellation cancellation,
    long issuedMillis,
    String by,
    @Nullable RefKey key) {

  public Document {
    ids = List.copyOf(ids);
  }

  /** Returns the document of a record. */
  public static Document of(NamespaceRecord namespace, RefKey key, RefRecord record) {
    SequenceRule rule = namespace.rule().sequence();
    RegisterEntry entry = record.entry();
    return new Document(
        record.label(),
        rule == null ? TransactionItem.NONE : record.range(rule),
        rule == null ? List.of(entry.id()) : List.of(),
        record.details(),
        record.epoch(),
        record.ref(),
        entry.transaction(),
        record.isCancelled(),
        Objects.requireNonNullElse(entry.cancelReason(), ""),
        entry.cancellation(),
        record.boundMillis(),
        entry.by(),
        key);
  }

  /** Returns the document of an item, or null unless its transaction was committed. */
  static @Nullable Document of(TransactionRecord transaction, TransactionItem item) {
    boolean cancelled = transaction.state() == TransactionState.CANCELLED;
    TransactionRecord.Ending ending = transaction.ending();
    return transaction.hasDocuments()
        ? new Document(
            item.numbers().label(),
            item.numbers().range(),
            item.ids(),
            item.numbers().details(),
            item.numbers().epoch(),
            "",
            transaction.id(),
            cancelled,
            ending.reason(),
            cancelled ? new Cancellation(ending.millis(), ending.by()) : null,
            transaction.committed().millis(),
            transaction.committed().by(),
            null)
        : null;
  }

  /** Returns how many IDs it has. */
  public int count() {
    return ids.isEmpty() ? (int) range.count() : ids.size();
  }
}
