package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where a table has the fields of its documents. The position of a missing column is -1.
 *
 * @param type the column with the kind of booking
 * @param cancellations columns such as "Cancelled at"
 */
record ChosenColumns(
    Header header, Map<Column, Integer> positions, int type, List<Integer> cancellations) {

  /** How databases export a missing value. */
  static final Set<String> NULLS = Set.of("NULL", "\\N");

  int position(Column column) {
    return positions.getOrDefault(column, -1);
  }

  boolean has(Column column) {
    return positions.containsKey(column);
  }

  /** Returns the text of a row's cell; empty if the file or the row lacks the column. */
  String text(TableRow row, Column column) {
    String text = row.text(position(column));
    return NULLS.contains(text) ? "" : text;
  }

  String heading(int position) {
    return position < 0 ? "" : header.name(position);
  }

  String heading(Column column) {
    return heading(position(column));
  }

  /** Returns the positions of the columns that hold no field. */
  List<Integer> others() {
    return header.positions(_ -> true).stream().filter(i -> !positions.containsValue(i)).toList();
  }
}
