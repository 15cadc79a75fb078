package io.tidemark.importer.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.CellAddress;

/**
 * Gives the value of a merged cell to the cells that it covers, during one pass over a sheet.
 *
 * <ol>
 *   <li>It applies to each of its rows, except those that have nothing else.
 *   <li>It applies to each of its columns if it is short and follows another value, like "Void"
 *       after a number. A title, a note or the label of a total stays one cell.
 *   <li>The values that it hides are dropped.
 * </ol>
 */
final class MergedCells {

  private static final int SPREAD_CHARS_MAX = 60;
  private static final int COLUMN_BITS = 10;
  private static final int ROW_MAX = 1 << 20;
  private static final Pattern RANGE =
      Pattern.compile("([A-Z]{1,3}[1-9]\\d{0,6}):([A-Z]{1,3}[1-9]\\d{0,6})");

  private final long[] ranges;
  private final boolean spreadsAcross;
  private final Map<Integer, Cover> byColumn = new HashMap<>();
  private int next;

  private record Cover(int lastRow, String value, boolean isStruck) {}

  /**
   * @param ranges {@linkplain #pack packed} and sorted
   * @param spreadsAcross false for rows that may be the header, whose headings must not repeat
   */
  MergedCells(long[] ranges, boolean spreadsAcross) {
    this.ranges = ranges;
    this.spreadsAcross = spreadsAcross;
  }

  /**
   * Packs a range such as {@code C4:C5} into a number that sorts by its first cell. A sheet lists
   * its ranges after its rows, so all must be kept, and a printed report has several in each row.
   */
  static OptionalLong pack(String range) {
    Matcher corners = RANGE.matcher(range.replace("$", ""));
    return corners.matches()
        ? OptionalLong.of(
            ((long) corner(corners.group(1)) << Integer.SIZE) | corner(corners.group(2)))
        : OptionalLong.empty();
  }

  private static int corner(String address) {
    CellAddress cell = new CellAddress(address);
    return (Math.min(cell.getRow() + 1, ROW_MAX) << COLUMN_BITS)
        | Math.min(cell.getColumn(), Workbook.COLUMNS_MAX);
  }

  private static int rowOf(long corner) {
    return (int) corner >> COLUMN_BITS;
  }

  private static int columnOf(long corner) {
    return (int) corner & ((1 << COLUMN_BITS) - 1);
  }

  /** Call this for each row of the sheet, in order. */
  TableRow apply(TableRow row) {
    byColumn.values().removeIf(cover -> cover.lastRow() < row.number());
    for (; next < ranges.length && rowOf(ranges[next] >> Integer.SIZE) <= row.number(); next++) {
      begin(ranges[next] >> Integer.SIZE, ranges[next], row);
    }
    if (byColumn.isEmpty() || row.filled().isEmpty()) {
      return row;
    }
    List<String> cells = new ArrayList<>(row.cells());
    Set<Integer> struck = new HashSet<>(row.struck());
    struck.removeAll(byColumn.keySet());
    byColumn.forEach((column, cover) -> {
      while (cells.size() <= column) {
        cells.add("");
      }
      cells.set(column, cover.value());
      if (cover.isStruck()) {
        struck.add(column);
      }
    });
    return new TableRow(row.number(), cells, struck);
  }

  private void begin(long first, long last, TableRow row) {
    int left = columnOf(first);
    int right = Math.min(columnOf(last), Workbook.COLUMNS_MAX - 1);
    if (rowOf(last) < row.number() || right < left || byColumn.containsKey(left)) {
      return; // Only a damaged sheet has ranges that overlap.
    }
    Cover blank = new Cover(rowOf(last), "", false);
    Cover shown =
        (rowOf(first) == row.number() && left < row.cells().size())
            ? new Cover(rowOf(last), row.cells().get(left), row.isStruck(left))
            : blank;
    boolean spreads =
        spreadsAcross
            && shown.value().length() <= SPREAD_CHARS_MAX
            && IntStream.range(0, left).anyMatch(column -> !row.text(column).isEmpty());
    for (int column = left; column <= right; column++) {
      byColumn.putIfAbsent(column, (column == left || spreads) ? shown : blank);
    }
  }
}
