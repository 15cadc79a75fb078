package io.tidemark.importer;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.document.DocumentFile;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.FileOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes sure that each document of a file has a ref of its own. */
final class ImportedRefs {

  private static final String WITHOUT_REFS =
      "records documents without a ref, so a request for one of them would get a new number";

  private ImportedRefs() {}

  /** Returns the rows without repeated refs, and records which of those are problems. */
  static List<DocumentRow> check(
      Collection<DocumentRow> rows, DocumentFile file, FileOptions options, FileFindings findings)
      throws IOException {
    if (!options.allowsMissingRefs() && !file.isExport()) {
      reportMissing(rows, file, options, findings);
    }
    file.warnOfMissingTransactions(options);
    // The ref of a transaction is only a note, which other transactions and one document may have
    // too. That document owns it, or else the first number of the first transaction.
    Map<String, DocumentRow> owners = new HashMap<>();
    rows.stream()
        .filter(row -> row.transaction().isEmpty())
        .forEach(row -> owners.putIfAbsent(row.ref(), row));
    List<DocumentRow> result = new ArrayList<>(rows.size());
    for (DocumentRow row : rows) {
      DocumentRow owner = owners.computeIfAbsent(row.ref(), _ -> row);
      if (row.ref().isEmpty() || owner.equals(row)) {
        result.add(row);
        continue;
      }
      result.add(row.withoutRef());
      if (row.transaction().isEmpty() || !row.transaction().equals(owner.transaction())) {
        reportShared(row, owner, file, findings);
      }
    }
    return result;
  }

  private static void reportMissing(
      Collection<DocumentRow> rows, DocumentFile file, FileOptions options, FileFindings findings)
      throws IOException {
    List<DocumentRow> missing =
        rows.stream().filter(row -> row.ref().isEmpty() && row.transaction().isEmpty()).toList();
    if (missing.isEmpty()) {
      return;
    } else if (options.ignoresRefs() && missing.size() == rows.size()) {
      findings.warn("the import %s", WITHOUT_REFS);
      return;
    }
    String detail =
        "has no ref; %s, or pass --allow-missing-refs"
            .formatted(
                file.refHeading().isEmpty()
                    ? "name the column with your application's keys, such as --column ref=Order"
                    : "fill it in");
    // A client may apply the first answer unseen. A missing ref can be added later; a wrong one
    // stays.
    List<String> answers = new ArrayList<>(List.of("ref="));
    file.possibleRefHeadings().forEach(heading -> answers.add("ref=" + heading));
    SuggestedOption remedy =
        answers.size() > 1
            ? SuggestedOption.question("column", answers, WITHOUT_REFS)
            : SuggestedOption.of("allow_missing_refs", "true", WITHOUT_REFS);
    missing.forEach(row -> findings.problem(row.row(), row.id(), detail, remedy));
  }

  private static void reportShared(
      DocumentRow row, DocumentRow owner, DocumentFile file, FileFindings findings) {
    if (file.isExport() && !row.transaction().isEmpty()) {
      findings.warn(
          "transactions whose ref another document has too, such as '%s' in row %d, are imported"
              + " without it",
          row.ref(), row.row());
      return;
    }
    findings.problem(
        row.row(),
        row.id(),
        "ref '%s' is also in row %d; each document needs a ref of its own"
            .formatted(row.ref(), owner.row()));
    if (!file.refHeading().equalsIgnoreCase("ref")) {
      findings.suggest(
          SuggestedOption.of(
              "column",
              "ref=",
              "ignores '%s', which doesn't identify a document, and %s"
                  .formatted(file.refHeading(), WITHOUT_REFS)));
    }
  }
}
