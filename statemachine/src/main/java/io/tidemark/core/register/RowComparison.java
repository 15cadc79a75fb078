package io.tidemark.core.register;

import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault.RowCode;
import io.tidemark.period.Period;
import io.tidemark.template.Template;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares an imported row with the document that has its number. A row can cancel the document and
 * fill in what it lacks. Only an {@link Overwrite} changes what is recorded.
 */
record RowComparison(
    View view, NamespaceRecord namespace, RegisterCommand.Import command, int featureLevel) {

  private static final String DIFFERS = "differs from that of the document that has this number";

  Verdict verdict(ImportRow row, LineKey line, Document known) {
    boolean lacksRef =
        knowsUpdates()
            && RefRecords.keyWithoutRef(namespace, line, known.range().first()).equals(known.key());
    Overwrite overwrite = command.overwrite() ? Overwrite.of(row, known) : Overwrite.NONE;
    OverwriteCheck check =
        new OverwriteCheck(
            view, namespace, new RangeKey(line, row.number().value()), known, featureLevel);
    Verdict conflict = contradiction(row, known, lacksRef, overwrite);
    if (conflict == null
        && row.state() == ImportRow.State.ISSUED
        && known.cancelled()
        && !overwrite.reinstates()) {
      conflict =
          difference(
              "state", "is issued, but the document is cancelled here", check.mayReinstate());
    }
    if (conflict == null) {
      conflict = check.obstacle(overwrite, command.rows());
    }
    if (conflict != null) {
      return conflict;
    }
    Amendment offered = offered(row, known, lacksRef);
    Amendment taken =
        command.update() ? offered : isHeld() ? offered.cancellation() : Amendment.NONE;
    // Ignoring either would let a retry of the ref, or the books, disagree with the register.
    if (!offered.ref().equals(taken.ref())) {
      return new Verdict.Conflict(
          "ref",
          "is missing in the document that has this number; import with update to add it",
          RowCode.NEEDS_UPDATE);
    }
    if (offered.cancels() && !taken.cancels()) {
      return new Verdict.Conflict(
          "state",
          "is cancelled, but the document is not cancelled here; cancel it first"
              + (knowsUpdates() ? ", or import with update" : ""),
          knowsUpdates() ? RowCode.NEEDS_UPDATE : RowCode.INVALID_ROW);
    }
    var verdict =
        new Verdict.Known(known, taken, overwrite, knowsUpdates() && !offered.equals(taken));
    conflict = verdict.changes() ? obstacle(row, known, taken) : null;
    return conflict != null ? conflict : verdict;
  }

  private Verdict difference(String field, String detail, boolean canBeOverwritten) {
    return canBeOverwritten
            && !command.overwrite()
            && featureLevel >= FeatureLevel.IMPORT_OVERWRITES
        ? new Verdict.Conflict(
            field,
            detail + "; if the register is wrong, import with overwrite",
            RowCode.NEEDS_OVERWRITE)
        : new Verdict.Conflict(field, detail);
  }

  private @Nullable Verdict contradiction(
      ImportRow row, Document known, boolean lacksRef, Overwrite overwrite) {
    DocumentDetails details = row.number().details();
    DocumentDetails recorded = known.details();
    if (!details.series().equals(recorded.series())) {
      return new Verdict.Conflict(
          "id", "has the number of a document of series " + recorded.series());
    }
    boolean sameTransaction = row.transaction().equals(known.transaction());
    if (!row.transaction().isEmpty() && !sameTransaction) {
      return new Verdict.Conflict("transaction", DIFFERS);
    }
    // The ref of a transaction is only a note, which the books may or may not have.
    boolean isNote = known.key() == null && sameTransaction;
    if (!row.ref().isEmpty()
        && !isNote
        && !lacksRef
        && !RefKey.of(namespace, row.ref()).equals(known.key())) {
      return new Verdict.Conflict("ref", DIFFERS);
    }
    if (!details.documentDay().isEmpty()
        && !recorded.documentDay().isEmpty()
        && !details.documentDay().equals(recorded.documentDay())
        && !hasOnlyPrintedDate(details, recorded)
        && overwrite.date().isEmpty()) {
      return difference(
          "date",
          "differs from %s, the date of the document that has this number"
              .formatted(recorded.documentDay()),
          true);
    }
    if (knowsUpdates() && !mayPrintAlike(row, known)) {
      return new Verdict.Conflict("id", DIFFERS);
    }
    if (details.corrects() != null
        && recorded.corrects() != null
        && !details.corrects().equals(recorded.corrects())) {
      return new Verdict.Conflict("corrects", DIFFERS);
    }
    return null;
  }

  /**
   * A row without a date has the day that its ID prints, which a stated date doesn't contradict.
   */
  private static boolean hasOnlyPrintedDate(DocumentDetails details, DocumentDetails recorded) {
    return details.statedDate().isEmpty() && details.day().equals(recorded.day());
  }

  /** IDs with the same value can still differ in their template, or in a printed date or epoch. */
  private boolean mayPrintAlike(ImportRow row, Document known) {
    DocumentDetails details = row.number().details();
    DocumentDetails recorded = known.details();
    Template template = namespace.sequenceAt(details.templateVersion()).compiled();
    Template original = namespace.sequenceAt(recorded.templateVersion()).compiled();
    if (template == null || original == null) {
      return true;
    }
    LocalDateTime date = details.dateTime();
    LocalDateTime recordedDate = recorded.dateTime();
    return (template.text().equals(original.text()) || template.overlaps(original))
        && (!template.printsEpoch() || row.epoch() == known.epoch())
        && (date == null || recordedDate == null || template.printsSameDate(date, recordedDate));
  }

  private Amendment offered(ImportRow row, Document known, boolean lacksRef) {
    DocumentDetails details = row.number().details();
    boolean cancels = row.state() == ImportRow.State.CANCELLED && !known.cancelled();
    return new Amendment(
        cancels,
        cancels || (known.cancelled() && known.reason().isEmpty()) ? row.reason() : "",
        lacksRef ? row.ref() : "",
        lacksDate(known, details.documentDateTime()) ? details.documentDate() : "",
        known.details().corrects() == null ? details.corrects() : null);
  }

  /**
   * A document that was given no date shows its day of issue. It may have been imported below
   * feature level 7, so it takes another day, unless only this cluster can have issued it.
   */
  private boolean lacksDate(Document known, @Nullable LocalDateTime date) {
    if (date == null
        || known.key() == null
        || known.count() > 1
        || !known.details().documentDate().isEmpty()) {
      return false;
    }
    if (known.details().isDateUnknown()) {
      return true;
    }
    // The rules have no time zone data, so any offset is possible.
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long offsetMillis = rule.namesZone() ? Period.OFFSET_MILLIS_MAX : 0;
    LocalDate day = date.toLocalDate();
    return day.isBefore(dayOfIssue(rule, known, -offsetMillis))
        || day.isAfter(dayOfIssue(rule, known, offsetMillis));
  }

  /** Returns the day of issue, moved into the number's period as lists show it. */
  private static LocalDate dayOfIssue(SequenceRule rule, Document known, long offsetMillis) {
    LocalDate day =
        LocalDate.EPOCH.plusDays(Math.floorDiv(known.issuedMillis() + offsetMillis, 86_400_000));
    Period period =
        rule.resets() ? Period.parse(rule.recurrence(), known.label().value()).orElse(null) : null;
    if (period == null) {
      return day;
    }
    LocalDate last = period.next().firstDay().minusDays(1);
    LocalDate notAfter = day.isAfter(last) ? last : day;
    return notAfter.isBefore(period.firstDay()) ? period.firstDay() : notAfter;
  }

  /** Returns why the document's transaction keeps it from being changed, or null. */
  private @Nullable Verdict obstacle(ImportRow row, Document known, Amendment taken) {
    if (known.key() != null) {
      return null;
    }
    TransactionRecord transaction =
        Register.transaction(view, namespace.tenant(), known.transaction());
    if (!isInScope(transaction)) {
      return new Verdict.Conflict(
          "id",
          "belongs to transaction %s; to change it, use a key that may issue in all of its namespaces"
              .formatted(transaction.id()));
    }
    if (taken.cancels() && !mayCancel(row, transaction)) {
      return new Verdict.Conflict(
          "state",
          "is cancelled, but transaction %s has other documents, which would be cancelled too; cancel the transaction first"
              .formatted(transaction.id()));
    }
    return taken.corrects() != null && known.count() > 1
        ? new Verdict.Conflict(
            "corrects", "can't be added to one of several numbers of a transaction's item")
        : null;
  }

  /**
   * Returns whether the rows show that a whole transaction was cancelled: they cancel all its
   * numbers in this namespace, and name it if it has others. After a restore, they are the
   * cluster's own export, so one row that names it is enough.
   */
  boolean mayCancel(ImportRow row, TransactionRecord transaction) {
    if (!(command.update() || isHeld())
        || !isInScope(transaction)
        || rowsOf(transaction, ImportRow.State.ISSUED) > 0) {
      return false;
    }
    boolean named = row.transaction().equals(transaction.id());
    int needed =
        transaction.items().stream()
            .filter(item -> !named || isOwn(item))
            .mapToInt(TransactionItem::count)
            .sum();
    return (named && isHeld()) || rowsOf(transaction, ImportRow.State.CANCELLED) >= needed;
  }

  /** Counts the transaction's numbers to which the import gives this state. */
  private long rowsOf(TransactionRecord transaction, ImportRow.State state) {
    List<TransactionItem> items = transaction.items().stream().filter(this::isOwn).toList();
    return command.rows().stream()
        .filter(row -> row.state() == state)
        .map(ImportRow::number)
        .filter(number -> items.stream().anyMatch(item -> has(item.numbers(), number)))
        .map(number -> List.of(number.details().series(), number.label(), number.value()))
        .distinct()
        .count();
  }

  private static boolean has(TransactionItem.Numbers numbers, ForeignValue number) {
    return numbers.range().first() <= number.value()
        && number.value() < numbers.range().end()
        && numbers.label().equals(number.label())
        && numbers.details().series().equals(number.details().series());
  }

  private boolean isInScope(TransactionRecord transaction) {
    IssueScope scope = command.scope();
    return !scope.isStated()
        || transaction.items().stream()
            .allMatch(item -> isOwn(item) || scope.includes(item.namespace()));
  }

  private boolean isOwn(TransactionItem item) {
    return item.namespace().equals(namespace.name());
  }

  private boolean isHeld() {
    return knowsUpdates() && RestoreHistory.isHeld(view, namespace);
  }

  private boolean knowsUpdates() {
    return featureLevel >= FeatureLevel.IMPORT_UPDATES;
  }
}
