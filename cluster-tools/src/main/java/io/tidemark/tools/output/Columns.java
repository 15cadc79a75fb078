package io.tidemark.tools.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Formats rows as aligned or tab-separated columns. */
public final class Columns {
  /** The placeholder for a cell without a value. */
  public static final String NOTHING = "-";

  private static final String GAP = "  ";

  private Columns() {}

  /**
   * Aligns rows under a header, without trailing spaces.
   *
   * @param rows each with as many cells as the header
   */
  public static String aligned(List<String> header, List<List<String>> rows) {
    List<List<String>> all = new ArrayList<>();
    all.add(header);
    all.addAll(rows);
    int[] widths = IntStream.range(0, header.size()).map(column -> width(all, column)).toArray();
    StringBuilder text = new StringBuilder();
    for (List<String> row : all) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < header.size(); column++) {
        String cell = row.get(column);
        line.append(cell).repeat(' ', widths[column] - cell.length()).append(GAP);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /** Returns tab-separated rows without a header, for {@code cut} and {@code awk}. */
  public static String tabbed(List<List<String>> rows) {
    StringBuilder lines = new StringBuilder();
    rows.forEach(row -> lines.append(String.join("\t", row)).append('\n'));
    return lines.toString();
  }

  private static int width(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
