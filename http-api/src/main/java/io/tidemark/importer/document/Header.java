package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.Table;
import io.tidemark.importer.table.TableRow;
import io.tidemark.importer.table.UnreadableFileException;
import io.tidemark.layout.CopiedText;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The row of a table that most looks like its header.
 *
 * @param number the number of that row; 0 if the table has none
 * @param titles the rows above it
 * @param score how much it looks like a header
 */
record Header(Table table, int number, List<String> headings, List<TableRow> titles, int score) {

  /** An export's header outweighs any text in its documents, however that is split. */
  private static final int EXPORT_SCORE = 1_000_000;

  /** A heading that the user has named outweighs all usual ones, and those outweigh other text. */
  private static final int NAMED_SCORE = 10_000;

  private static final int USUAL_SCORE = 5;
  private static final int HEADING_LENGTH_MAX = 200;

  /** Returns the header, unless no row looks like one. */
  static Optional<Header> find(Table table, FileOptions options, DocumentLines documents)
      throws IOException {
    Set<String> named =
        Stream.of(Column.ID, Column.REF)
            .map(column ->
                Cells.folded(
                    Objects.requireNonNullElse(options.heading(column), column.toString())))
            .collect(Collectors.toSet());
    List<TableRow> rows = table.firstRows();
    Header best = null;
    for (int i = 0; i < rows.size(); i++) {
      TableRow row = rows.get(i);
      int score = score(row, named) + (ExportedRows.isHeader(table, row) ? EXPORT_SCORE : 0);
      if (score > (best == null ? 0 : best.score) && !documents.includes(row)) {
        List<String> headings =
            row.cells().stream().map(cell -> Cells.oneLine(Cells.text(cell))).toList();
        best = new Header(table, row.number(), headings, List.copyOf(rows.subList(0, i)), score);
      }
    }
    return Optional.ofNullable(best);
  }

  /**
   * Numbers the columns of a table that begins with a document. Without a heading, a plain number
   * beside other cells could as well be an amount.
   */
  static Optional<Header> ofBareList(List<Table> splits, IdFormat ids) throws IOException {
    Header header = null;
    int width = 0;
    for (Table table : splits) {
      TableRow first =
          table.firstRows().stream()
              .filter(row -> !row.filled().isEmpty())
              .findFirst()
              .orElse(null);
      if (first != null && first.cells().size() > width) {
        width = first.cells().size();
        List<String> cells = first.filled();
        boolean hasId =
            cells.stream()
                .anyMatch(cell ->
                    ids.fitsExactly(cell)
                        && IdFormat.hasDigit(cell)
                        && (cells.size() == 1 || !CopiedText.isDigits(cell)));
        List<String> headings = IntStream.range(0, width).mapToObj(Header::numbered).toList();
        header = hasId ? new Header(table, 0, headings, List.of(), 0) : null;
      }
    }
    return Optional.ofNullable(header);
  }

  boolean isMissing() {
    return number == 0;
  }

  /** Returns whether the table has all columns of Tidemark's own export. */
  boolean isExport() {
    return headings.stream().map(Cells::folded).toList().containsAll(ExportedRows.COLUMNS);
  }

  /** Returns what options call a column: its heading, or else its number. */
  String name(int position) {
    return headings.get(position).isEmpty() ? numbered(position) : headings.get(position);
  }

  private static String numbered(int position) {
    return "column " + (position + 1);
  }

  /** Returns whether this row may be a document that only has more words than the others. */
  boolean mayBeDocument(IdFormat ids) {
    return headings.stream()
        .filter(ids::fitsExactly)
        .anyMatch(id -> score < NAMED_SCORE || (IdFormat.hasDigit(id) && !CopiedText.isDigits(id)));
  }

  /** Each heading counts once, however it is spelled. */
  private static int score(TableRow row, Set<String> named) {
    Map<String, Integer> scores = new HashMap<>();
    for (String cell : row.filled()) {
      scores.merge(Cells.folded(cell), score(cell, named), Math::max);
    }
    return scores.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static int score(String cell, Set<String> named) {
    if (cell.length() > HEADING_LENGTH_MAX) {
      return 0;
    } else if (named.contains(Cells.folded(cell))) {
      return NAMED_SCORE;
    } else if (cell.chars().anyMatch(c -> ",;\t|".indexOf(c) >= 0) || cell.contains("  ")) {
      return 0; // Probably several cells, split in the wrong way.
    } else if (Headings.isUsual(cell)) {
      return USUAL_SCORE;
    } else if (IdFormat.hasDigit(cell)) {
      return cell.chars().filter(Character::isDigit).count() > 2 ? -1 : 0;
    }
    return cell.chars().anyMatch(Character::isLetter) ? 1 : 0;
  }

  /** Returns the position of the column with this {@linkplain #name name}, or -1. */
  int find(String heading) {
    String folded = Cells.folded(Cells.text(heading));
    List<Integer> found =
        IntStream.range(0, headings.size())
            .filter(i -> Cells.folded(name(i)).equals(folded))
            .boxed()
            .toList();
    if (found.size() > 1) {
      throw new UnreadableFileException(
          "has two columns named '%s'; rename or remove one".formatted(heading));
    }
    return found.isEmpty() ? -1 : found.getFirst();
  }

  /** Returns the position of a column that the user has named in an option. */
  int require(String heading, String option) {
    int position = find(heading);
    if (position < 0) {
      throw new UnreadableFileException(
          "has no column '%s'; check %s. Its columns are %s"
              .formatted(heading, option, quoted(positions(_ -> true))));
    }
    return position;
  }

  /** Returns the positions of the columns that have such a heading. */
  List<Integer> positions(Predicate<String> heading) {
    return IntStream.range(0, headings.size())
        .filter(i -> !headings.get(i).isEmpty() && heading.test(headings.get(i)))
        .boxed()
        .toList();
  }

  /** Returns the positions of the columns with usual headings, in the order of their kinds. */
  List<Integer> headed(Headings... kinds) {
    return Stream.of(kinds).flatMap(kind -> positions(kind::includes).stream()).distinct().toList();
  }

  String quoted(List<Integer> positions) {
    return positions.stream().map(i -> "'" + name(i) + "'").collect(Collectors.joining(", "));
  }

  /** Reads the rows below the header. The caller closes the stream. */
  Stream<TableRow> rows() throws IOException {
    return isMissing() ? table.rowsFrom(1) : table.rowsFrom(number).skip(1);
  }
}
