package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Cancels a document along with its order or payment, and warns of that. A shop's export often has
 * no other status.
 */
final class OrderCancellations {

  private static final int WORDS_MAX = 5;

  private final ChosenColumns columns;
  private final List<Integer> positions;
  private final Set<String> words = new LinkedHashSet<>();
  private int count;

  OrderCancellations(ChosenColumns columns) {
    this.columns = columns;
    this.positions = columns.header().positions(Headings::isOrderStatus);
  }

  /** Returns whether the row's order or payment is cancelled, and notes it for the warning. */
  boolean cancels(TableRow row) {
    if (positions.stream().noneMatch(i -> Vocabulary.stateOf(row.text(i)) == RowState.CANCELLED)) {
      return false;
    }
    count++;
    if (words.size() < WORDS_MAX) {
      words.add(Cells.oneLine(columns.text(row, Column.STATE)));
    }
    return true;
  }

  void warn(FileOptions options, FileFindings findings) {
    if (count == 0) {
      return;
    }
    findings.warn(
        "%d %s read as cancelled by the column '%s', which may not be about the documents; if they"
            + " are valid, pass %s%s",
        count,
        count == 1 ? "row is" : "rows are",
        columns.heading(Column.STATE),
        words.stream().map("--state '%s=issued'"::formatted).collect(Collectors.joining(" ")),
        howToUndo(options, findings));
  }

  private static String howToUndo(FileOptions options, FileFindings findings) {
    if (findings.isHeld()) {
      return ". A cancellation that is imported during a hold is final";
    }
    return (options.updates() || options.overwrites())
        ? ", and add --overwrite to undo the cancellations of new documents. Cancelling a document"
            + " that was recorded before is final"
        : ", and add --overwrite to undo this import's cancellations";
  }
}
