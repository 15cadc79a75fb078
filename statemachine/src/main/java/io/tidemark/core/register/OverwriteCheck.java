package io.tidemark.core.register;

import io.tidemark.core.document.Cancellation;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.value.DocumentDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides what an import may replace in one recorded document. */
record OverwriteCheck(
    View view, NamespaceRecord namespace, RangeKey number, Document known, int featureLevel) {

  /**
   * Returns why the document can't be overwritten, or null.
   *
   * @param rows the whole import
   */
  @Nullable Verdict obstacle(Overwrite overwrite, List<ImportRow> rows) {
    if (overwrite.reinstates() && !mayReinstate()) {
      return new Verdict.Conflict(
          "state",
          "is issued, but the document or its transaction was cancelled after it was recorded,"
              + " which is final; remove the row, and issue a new document");
    }
    if (known.key() == null
        && !overwrite.reason().isEmpty()
        && rows.stream()
            .anyMatch(row ->
                row.transaction().equals(known.transaction())
                    && !row.reason().isEmpty()
                    && !row.reason().equals(overwrite.reason()))) {
      return new Verdict.Conflict(
          "reason",
          "differs between the rows of transaction %s, which has one reason"
              .formatted(known.transaction()));
    }
    String refusal =
        overwrite.date().isEmpty()
            ? null
            : dateRefusal(known.details().withStatedDate(overwrite.date()), rows);
    return refusal == null ? null : new Verdict.Conflict("date", refusal);
  }

  /**
   * Returns whether the document was cancelled by the import that recorded it, and by nobody since.
   * Applications may have acted on a later cancellation, such as by issuing a replacement.
   */
  boolean mayReinstate() {
    Cancellation cancellation = Register.cancellation(view, namespace, known);
    return known.key() != null
        && cancellation != null
        && cancellation.isReversible(known.issuedMillis(), known.by())
        && ImportedTransactions.mayReinstate(view, number);
  }

  private @Nullable String dateRefusal(DocumentDetails corrected, List<ImportRow> rows) {
    if (known.key() == null && known.count() > 1) {
      return "can't change for one of several numbers of a transaction's item";
    }
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    DocumentDetails asIssued = new DocumentDetails(corrected.series(), corrected.statedDate());
    if (DetailRules.dateRefusal(rule, known.label(), asIssued, true) != null) {
      return "is outside %s, the period of this number; correct the date, or empty it to keep the recorded one"
          .formatted(known.label());
    }
    if (!rule.numbering().chronological()) {
      return null;
    }
    String disorder =
        new DateOrder(view, namespace, number.line(), corrected.series(), featureLevel)
            .refusal(number.first(), known.details().documentDay(), corrected.documentDay(), rows);
    return disorder == null
        ? null
        : disorder + "; if the dates are right, set \"chronological\" to false for this import";
  }
}
