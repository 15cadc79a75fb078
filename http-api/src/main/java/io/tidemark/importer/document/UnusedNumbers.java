package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the numbers that someone has filled in ahead, below the last document of a sheet. */
final class UnusedNumbers {

  /** What {@code --state} calls these rows. */
  static final String WORD = "(only a number)";

  /** What the formulas and checkboxes of an unused row show. */
  private static final Pattern BLANK =
      Pattern.compile("(?i)[0\\s\\p{Z}\\p{P}\\p{Sc}]*|false|#N/A|#[A-Z/0]+!");

  private final ChosenColumns columns;
  private final IdFormat ids;
  private int documents;
  private int detailed;
  private int lastUsedRow = -1;

  UnusedNumbers(ChosenColumns columns, IdFormat ids) {
    this.columns = columns;
    this.ids = ids;
  }

  /** Call this for the first row of each document, in order. */
  boolean includes(TableRow row, String id) throws IOException {
    Optional<Integer> detail = details(row, id).filter(i -> !isCancellation(row, i)).findFirst();
    // In a plain list, most documents have only a number.
    if (detail.isEmpty()
        && detailed * 2 > documents
        && ids.fits(id)
        && !isUsed(row, id)
        && row.number() > lastUsedRow()) {
      return true;
    }
    documents++;
    detailed += detail.isPresent() ? 1 : 0;
    return false;
  }

  private Stream<Integer> details(TableRow row, String id) {
    return IntStream.range(0, row.cells().size())
        .filter(i -> !row.text(i).equals(id) && !BLANK.matcher(row.text(i)).matches())
        .boxed();
  }

  private boolean isCancellation(TableRow row, int position) {
    return columns.cancellations().contains(position)
        || Vocabulary.mentionsCancelling(row.text(position));
  }

  private boolean isUsed(TableRow row, String id) {
    return row.isStruck(columns.position(Column.ID))
        || details(row, id)
            .anyMatch(
                i -> !columns.cancellations().contains(i) || Vocabulary.mayMeanYes(row.text(i)));
  }

  private int lastUsedRow() throws IOException {
    if (lastUsedRow < 0) {
      try (Stream<TableRow> rows = columns.header().rows()) {
        lastUsedRow = rows.filter(this::isUsedDocument).mapToInt(TableRow::number).max().orElse(0);
      }
    }
    return lastUsedRow;
  }

  private boolean isUsedDocument(TableRow row) {
    String id = columns.text(row, Column.ID);
    return ids.fits(id) && isUsed(row, id) && !Vocabulary.isTotal(row.filled().getFirst());
  }
}
