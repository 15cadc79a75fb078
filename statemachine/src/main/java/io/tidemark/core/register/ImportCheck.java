package io.tidemark.core.register;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.transaction.TransactionAmendments;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.FieldFault.RowCode;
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

  /**
   * The result of a dry run. The counts are as in {@link RegisterOutcome.Imported}.
   *
   * @param closed whether a row would change closed books
   */
  public record Findings(
      List<FieldFault> faults, boolean closed, int unchanged, int updated, int updatable) {}

  private final View view;
  private final NamespaceRecord namespace;
  private final long nowMillis;
  private final int featureLevel;
  private final RowComparison comparison;

  ImportCheck(
      View view,
      NamespaceRecord namespace,
      RegisterCommand.Import command,
      long nowMillis,
      int featureLevel) {
    this.view = view;
    this.namespace = namespace;
    this.nowMillis = nowMillis;
    this.featureLevel = featureLevel;
    this.comparison = new RowComparison(view, namespace, command, featureLevel);
  }

  /** Returns a rejection if nothing can be imported into the namespace, or null. */
  public static @Nullable Rejected refusal(View view, NamespaceRecord namespace) {
    return namespace.isGapless()
            || (namespace.rule().sequence() != null && RefHold.of(view).holds(namespace))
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
   * Checks each row on its own against the state of a sequence. The caller must check that the rows
   * don't contradict one another.
   */
  public static Findings faults(
      View view, NamespaceRecord namespace, RegisterCommand.Import command) {
    ClusterRecord cluster = view.cluster();
    ImportCheck check =
        new ImportCheck(
            view, namespace, command, cluster.replicatedTimeMillis(), cluster.featureLevel());
    List<FieldFault> faults = new ArrayList<>();
    List<Verdict.Known> recorded = new ArrayList<>();
    boolean closed = false;
    for (int i = 0; i < command.rows().size(); i++) {
      switch (check.verdict(command.rows().get(i))) {
        case Verdict.Conflict conflict -> faults.add(conflict.codedAt(i));
        case Verdict.Closed(Verdict.Conflict conflict) -> {
          faults.add(conflict.at(i));
          closed = true;
        }
        case Verdict.Known known -> recorded.add(known);
        case Verdict.New _, Verdict.Settles _ -> {}
      }
    }
    int updated = (int) recorded.stream().filter(Verdict.Known::changes).count();
    int updatable = (int) recorded.stream().filter(Verdict.Known::updatable).count();
    return new Findings(faults, closed, recorded.size() - updated, updated, updatable);
  }

  Verdict verdict(ImportRow row) {
    ForeignValue number = row.number();
    String invalid = number.invalidIn(namespace, nowMillis);
    if (invalid != null) {
      return new Verdict.Conflict("id", invalid, codeOf(number));
    }
    // The register stores only the value, and would print another ID each time.
    if (!namespace.isGapless()
        && !namespace.sequenceAt(number.details().templateVersion()).isRepeatable()) {
      return new Verdict.Conflict(
          "id",
          "has {rand} or {node}, so it can't have had a ref or a transaction; remove the row");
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
    if (row.reason().length() > IdempotentCommand.CancelRef.REASON_LENGTH_MAX) {
      return new Verdict.Conflict(
          "reason",
          "has more than %d characters".formatted(IdempotentCommand.CancelRef.REASON_LENGTH_MAX));
    }
    Verdict verdict = number.isFree(view, namespace) ? ofFree(row) : ofTaken(row);
    Rejected closed = closed(number, verdict);
    boolean overwrites = verdict instanceof Verdict.Known known && known.overwrites();
    // What the lost cluster issued or cancelled must be recorded, whatever its date.
    if (closed == null || (RestoreHistory.isHeld(view, namespace) && !overwrites)) {
      return verdict;
    }
    String lead =
        verdict instanceof Verdict.New && number.details().isDateUnknown()
            ? "has no date, and "
            : "is refused: ";
    return new Verdict.Closed(new Verdict.Conflict("id", lead + closed.detail()));
  }

  /** Returns a rejection if carrying out the verdict would change closed books, or null. */
  private @Nullable Rejected closed(ForeignValue number, Verdict verdict) {
    return switch (verdict) {
      case Verdict.New _, Verdict.Settles _ ->
          ClosedBooks.refusal(namespace, number.label(), number.details(), nowMillis);
      case Verdict.Known known ->
          known.changes() ? closed(known.document(), known.taken(), known.overwrite()) : null;
      case Verdict.Conflict _, Verdict.Closed _ -> null;
    };
  }

  private @Nullable Rejected closed(Document known, Amendment taken, Overwrite overwrite) {
    if (known.key() == null
        && (taken.cancels() || !taken.reason().isEmpty() || !overwrite.reason().isEmpty())) {
      Rejected ofTransaction =
          TransactionAmendments.closed(
              view,
              namespace.tenant(),
              Register.transaction(view, namespace.tenant(), known.transaction()));
      if (ofTransaction != null) {
        return ofTransaction;
      }
    }
    String date = overwrite.date().isEmpty() ? taken.date() : overwrite.date();
    Rejected closed =
        ClosedBooks.refusal(namespace, known.label(), known.details(), known.issuedMillis());
    return closed != null || date.isEmpty()
        ? closed
        : ClosedBooks.refusal(
            namespace, known.label(), known.details().withStatedDate(date), known.issuedMillis());
  }

  private RowCode codeOf(ForeignValue refused) {
    return refused.isOutside(namespace) ? RowCode.FOREIGN_ID : RowCode.INVALID_ROW;
  }

  /** Returns why a document can't get this ref or this link, or null. */
  private @Nullable Verdict unavailable(String ref, @Nullable DocumentId corrects) {
    if (!ref.isEmpty()
        && RefRecords.live(view, namespace, RefKey.of(namespace, ref), nowMillis) != null) {
      return new Verdict.Conflict("ref", "already belongs to a document with another number");
    }
    Rejected refusal = Corrections.refusal(view, namespace.tenant(), corrects, 1);
    return refusal == null
        ? null
        : new Verdict.Conflict("corrects", "is refused: " + refusal.detail());
  }

  private Verdict ofFree(ImportRow row) {
    ForeignValue number = row.number();
    if (number.mayHaveLostItsLine(view, namespace, nowMillis)) {
      return new Verdict.Conflict(
          "id", "is of a period that ended too long ago to be on record; remove the row");
    }
    String restricted = number.restrictedIn(namespace, Math.max(0, row.epoch()));
    // The lost cluster may have had a laxer rule, and what it issued must be recorded anyway.
    if (restricted != null && !RestoreHistory.isHeld(view, namespace)) {
      return new Verdict.Conflict("id", restricted, codeOf(number));
    }
    Verdict unavailable = unavailable(row.ref(), number.details().corrects());
    if (unavailable != null) {
      return unavailable;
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

  private Verdict ofTaken(ImportRow row) {
    ForeignValue number = row.number();
    LineKey line =
        Objects.requireNonNull(
            Lines.key(view, namespace, number.details().series(), number.label()));
    Document known = Register.byValue(view, namespace, line, number.value());
    if (known != null) {
      Verdict verdict = comparison.verdict(row, line, known);
      return verdict instanceof Verdict.Known(_, Amendment taken, _, _)
          ? Objects.requireNonNullElse(unavailable(taken.ref(), taken.corrects()), verdict)
          : verdict;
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
    return row.state() == ImportRow.State.CANCELLED && !comparison.mayCancel(row, owner)
        ? new Verdict.Conflict(
            "state",
            "is cancelled, but transaction %s is undecided here; commit and cancel it first"
                .formatted(owner.id()))
        : new Verdict.Settles(owner);
  }
}
