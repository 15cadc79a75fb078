package io.tidemark.importer.table;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A worksheet, or one way to split the lines of a text into cells. */
public interface Table {

  /** The header may be below up to 100 titles. */
  int FIRST_ROWS_MAX = 101;

  /** Returns the rows that may be the header or a title. */
  default List<TableRow> firstRows() throws IOException {
    try (Stream<TableRow> rows = rowsFrom(1)) {
      return rows.limit(FIRST_ROWS_MAX).toList();
    }
  }

  /**
   * Reads the rows from the one with this number on. The caller closes the stream, which throws an
   * {@link UnreadableFileException} where the file is damaged.
   */
  Stream<TableRow> rowsFrom(int number) throws IOException;

  /** Returns the name of the worksheet; null for a text. */
  default @Nullable String sheet() {
    return null;
  }

  /** Returns whether a cell looks as if a stray quote had made it of several rows. */
  default boolean mayContainRows(String cell) {
    return false;
  }

  /** Returns whether this is a text laid out for reading, in which quotes have no meaning. */
  default boolean isPrinted() {
    return false;
  }

  default boolean isHidden() {
    return false;
  }
}
