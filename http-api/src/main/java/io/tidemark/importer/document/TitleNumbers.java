package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import io.tidemark.layout.CopiedText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells a report's filters and totals from documents above its header. Skipping a document would
 * free its number, so each number needs an explanation: its label, or the table below it.
 */
record TitleNumbers(RowSample table, int idColumn, IdFormat ids) {

  private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,17}");
  private static final Pattern MONTH = Pattern.compile("0?[1-9]|1[0-2]");
  private static final Pattern YEAR = Pattern.compile("20\\d\\d");

  /**
   * A cell that fits the template.
   *
   * @param mayBeFilter whether its block can be read as pairs of a name and a value
   * @param mayBeCount whether its block can be a summary of the table
   */
  record Cell(TableRow row, int position, boolean mayBeFilter, boolean mayBeCount) {

    String text() {
      return row.text(position);
    }

    /** Returns the nearest text to the left. */
    String label() {
      return IntStream.range(0, position)
          .mapToObj(row::text)
          .reduce("", (left, right) -> right.isEmpty() ? left : right);
    }
  }

  /** Returns whether none of the cells is a document's number. */
  boolean include(List<Cell> cells) {
    boolean hasYear = cells.stream().anyMatch(this::isYear);
    List<Cell> open = cells.stream().filter(cell -> !isLabelled(cell) && !isYear(cell)).toList();
    return open.isEmpty()
        || (open.stream().noneMatch(TitleNumbers::looksLikeDocument)
            && open.stream().map(Cell::label).distinct().count() == open.size()
            && (open.stream().allMatch(cell -> isFilter(cell, hasYear)) || areCounts(open)));
  }

  private static boolean isLabelled(Cell cell) {
    String label = cell.label();
    if (looksLikeDocument(cell)) {
      return false;
    } else if (label.endsWith(":")) {
      return !Vocabulary.isStatus(label) || CopiedText.isDigits(cell.text());
    }
    return CopiedText.isDigits(cell.text())
        && (cell.mayBeFilter() || cell.mayBeCount())
        && (Vocabulary.isTotal(label)
            || (Vocabulary.beginsTotal(label) && namesOtherNumber(label)));
  }

  private static boolean namesOtherNumber(String label) {
    return Headings.OTHER_NUMBER.includes(label.substring(label.lastIndexOf(' ') + 1));
  }

  /** A title's number has a label, and so has a date beside it. */
  private static boolean looksLikeDocument(Cell cell) {
    List<String> texts = cell.row().filled();
    return cell.label().chars().noneMatch(Character::isLetter)
        || IntStream.range(0, texts.size())
            .anyMatch(i ->
                OtherRows.STAMP.matcher(texts.get(i)).lookingAt()
                    && (i == 0 || !texts.get(i - 1).endsWith(":")));
  }

  /** Recognizes the end of a range, which the table has too, and the month of a year. */
  private boolean isFilter(Cell cell, boolean hasYear) {
    String text = cell.text();
    return cell.mayBeFilter()
        && cell.row().filled().stream().noneMatch(Vocabulary::isStatus)
        && (isListed(text) || (hasYear && MONTH.matcher(text).matches() && !adjoinsTable(text)));
  }

  private boolean isYear(Cell cell) {
    String text = cell.text();
    return cell.mayBeFilter()
        && YEAR.matcher(text).matches()
        && !looksLikeDocument(cell)
        && (namesOtherNumber(cell.label())
            || (hasDateIn(Integer.parseInt(text)) && !adjoinsTable(text)));
  }

  private boolean hasDateIn(int year) {
    return table.rows().stream()
        .flatMap(row -> row.filled().stream())
        .flatMap(cell -> DateText.days(cell).values().stream())
        .anyMatch(day -> day.getYear() == year);
  }

  /** Recognizes counts by status or type, which add up to the table's rows. */
  private boolean areCounts(List<Cell> cells) {
    if (!cells.stream()
        .allMatch(cell ->
            (cell.mayBeCount() || cell.mayBeFilter())
                && (cell.text().equals("0")
                    || (COUNT.matcher(cell.text()).matches() && !adjoinsTable(cell.text()))))) {
      return false;
    }
    try (Stream<TableRow> rows = table.wholeTable()) {
      return rows.filter(row -> ids.fits(row.text(idColumn))).count()
          == cells.stream().mapToLong(cell -> Long.parseLong(cell.text())).sum();
    }
  }

  private boolean adjoinsTable(String number) {
    long value = Long.parseLong(number);
    return !isListed(number)
        && (isListed(Long.toString(value - 1)) || isListed(Long.toString(value + 1)));
  }

  private boolean isListed(String id) {
    String key = ids.key(id);
    try (Stream<TableRow> rows = table.wholeTable()) {
      return rows.anyMatch(row -> ids.key(row.text(idColumn)).equals(key));
    }
  }
}
