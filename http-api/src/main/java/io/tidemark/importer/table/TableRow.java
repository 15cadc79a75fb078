package io.tidemark.importer.table;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One row of a table.
 *
 * @param number the line of the file on which it begins, or its number in the worksheet, from 1
 * @param cells exactly as in the file, or as the worksheet shows them
 * @param struck the positions of the cells whose whole text is struck through; never an empty cell
 */
public record TableRow(int number, List<String> cells, Set<Integer> struck) {

  private static final Pattern RULE = Pattern.compile("[-=_+|*~:.\\s\\u2014\\u2500-\\u257f]*");

  /** Creates a row without formatting. */
  public TableRow(int number, List<String> cells) {
    this(number, cells, Set.of());
  }

  public boolean isStruck(int position) {
    return struck.contains(position);
  }

  /** Returns a cell without its padding; empty if the row has no such cell. */
  public String text(int position) {
    return (position < 0 || position >= cells.size()) ? "" : Cells.text(cells.get(position));
  }

  /** Returns the texts of the cells that aren't empty. */
  public List<String> filled() {
    return cells.stream().map(Cells::text).filter(text -> !text.isEmpty()).toList();
  }

  /** Returns whether the row only draws a line. */
  public boolean isRuledLine() {
    return cells.stream().allMatch(cell -> RULE.matcher(cell).matches()) && !filled().isEmpty();
  }
}
