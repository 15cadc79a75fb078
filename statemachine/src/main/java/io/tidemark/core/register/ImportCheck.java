package io.tidemark.core.register;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares rows to import with the state, without changing it. The rules and a dry run decide
 * alike.
 */
public final class ImportCheck {

  /** What importing a row would do. */
  sealed interface Verdict {
    /** Its value is free, and becomes a document. */
    record New() implements Verdict {}

    /** It is already recorded. */
    record Unchanged() implements Verdict {}

    /** It has an early number of a transaction that was open in a backup, which is committed. */
    record Settles(TransactionRecord transaction) implements Verdict {}

    /** It contradicts the state in one of its fields. */
    record Conflict(String field, String detail) implements Verdict {
      FieldFault at(int row) {
        return new FieldFault("documents[%d].%s".formatted(row, field), detail);
      }
    }
  }

  /**
   * The result of a dry run.
   *
   * @param unchanged how many rows are already recorded
   */
  public record Findings(List<FieldFault> faults, int unchanged) {}

  private ImportCheck() {}

  /** Returns a rejection if nothing can be imported into the namespace, or null. */
  public static @Nullable Rejected refusal(NamespaceRecord namespace) {
    return namespace.isGapless()
        ? null
        : Rejected.of(
            RejectionReason.WRONG_KIND,
            "documents can be imported only into a gapless sequence, and namespace %s is not one; %s"
                .formatted(
                    namespace.name(),
                    namespace.rule().sequence() == null
                        ? "keep these IDs in your own records, and don't send their refs, which"
                            + " would get new IDs"
                        : "it can go on after the last ID with POST /v1/namespaces/%s/continue"
                            .formatted(namespace.name())));
  }

  /**
   * Checks each row on its own against the state of a gapless sequence. The caller must check that
   * the rows don't contradict one another.
   */
  public static Findings faults(View view, NamespaceRecord namespace, List<ImportRow> rows) {
    long now = view.cluster().replicatedTimeMillis();
    int featureLevel = view.cluster().featureLevel();
    List<FieldFault> faults = new ArrayList<>();
    int unchanged = 0;
    for (int i = 0; i < rows.size(); i++) {
      Verdict verdict = verdict(view, namespace, rows.get(i), now, featureLevel);
      if (verdict instanceof Verdict.Conflict conflict) {
        faults.add(conflict.at(i));
      } else if (verdict instanceof Verdict.Unchanged) {
        unchanged++;
      }
    }
    return new Findings(faults, unchanged);
  }

  static Verdict verdict(
      View view, NamespaceRecord namespace, ImportRow row, long nowMillis, int featureLevel) {
    ForeignValue number = row.number();
    String invalid = number.invalidIn(namespace, nowMillis);
    if (invalid != null) {
      return new Verdict.Conflict("id", invalid);
    }
    if (row.ref().length() > IdempotentCommand.BindRef.REF_LENGTH_MAX) {
      return new Verdict.Conflict(
          "ref", "has more than %d characters".formatted(IdempotentCommand.BindRef.REF_LENGTH_MAX));
    }
    if (!row.transaction().isEmpty() && !TransactionKey.isId(row.transaction())) {
      return new Verdict.Conflict(
          "transaction",
          "must have 1 to %d letters, digits, dots, dashes or underscores"
              .formatted(TransactionKey.ID_LENGTH_MAX));
    }
    if (!number.isFree(view, namespace)) {
      return ofTaken(view, namespace, row);
    }
    if (!row.ref().isEmpty()
        && RefRecords.live(view, namespace, RefKey.of(namespace, row.ref()), nowMillis) != null) {
      return new Verdict.Conflict("ref", "already belongs to a document with another number");
    }
    String obstacle =
        row.transaction().isEmpty()
            ? null
            : ImportedTransactions.obstacle(
                view,
                new TransactionKey(namespace.tenant(), row.transaction()),
                namespace.name(),
                row.state() == ImportRow.State.CANCELLED,
                featureLevel);
    if (obstacle != null) {
      return new Verdict.Conflict("transaction", obstacle);
    }
    return number.takesReservedCapacity(view, namespace)
        ? new Verdict.Conflict(
            "id",
            "would leave too few numbers for the open transactions; commit or void them first")
        : new Verdict.New();
  }

  private static Verdict ofTaken(View view, NamespaceRecord namespace, ImportRow row) {
    ForeignValue number = row.number();
    LineKey line =
        Objects.requireNonNull(
            Lines.key(view, namespace, number.details().series(), number.label()));
    Document known = Register.byValue(view, namespace, line, number.value());
    if (known != null) {
      return compared(namespace, row, known);
    }
    TransactionRecord owner = TransactionOfValues.of(view, line, number.value());
    if (owner == null || owner.hasDocuments()) {
      return new Verdict.Conflict(
          "id",
          "was issued by this cluster, which has no document for it any more; remove the row");
    }
    if (owner.state() != TransactionState.UNKNOWN || !owner.id().equals(row.transaction())) {
      return new Verdict.Conflict(
          "id",
          "belongs to transaction %s, which is %s"
              .formatted(owner.id(), owner.state().name().toLowerCase(Locale.ROOT)));
    }
    return row.state() == ImportRow.State.CANCELLED
        ? new Verdict.Conflict(
            "state",
            "is cancelled, but transaction %s is undecided here; commit and cancel it first"
                .formatted(owner.id()))
        : new Verdict.Settles(owner);
  }

  private static Verdict compared(NamespaceRecord namespace, ImportRow row, Document known) {
    DocumentDetails details = row.number().details();
    if (!details.series().equals(known.details().series())) {
      return new Verdict.Conflict(
          "id", "has the number of a document of series " + known.details().series());
    }
    boolean sameTransaction = row.transaction().equals(known.transaction());
    if (!row.transaction().isEmpty() && !sameTransaction) {
      return new Verdict.Conflict(
          "transaction", "differs from that of the document that has this number");
    }
    // The ref of a transaction is only a note, which the books may or may not have.
    boolean isNote = known.key() == null && sameTransaction;
    if (!row.ref().isEmpty() && !isNote && !RefKey.of(namespace, row.ref()).equals(known.key())) {
      return new Verdict.Conflict("ref", "differs from that of the document that has this number");
    }
    if (!details.date().isEmpty()
        && !known.details().date().isEmpty()
        && !details.day().equals(known.details().day())) {
      return new Verdict.Conflict(
          "date",
          "differs from %s, the date of the document that has this number"
              .formatted(known.details().day()));
    }
    if (row.state() != ImportRow.State.UNSTATED
        && known.cancelled() != (row.state() == ImportRow.State.CANCELLED)) {
      return new Verdict.Conflict(
          "state",
          known.cancelled()
              ? "is issued, but the document is cancelled here"
              : "is cancelled, but the document is not cancelled here; cancel it first");
    }
    return new Verdict.Unchanged();
  }
}
