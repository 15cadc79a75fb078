package io.tidemark.importer.table;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads rows one after another. */
interface RowCursor {

  /** Returns the next row, or null at the end. */
  @Nullable TableRow next();

  default Stream<TableRow> stream() {
    return StreamSupport.stream(
        new Spliterators.AbstractSpliterator<TableRow>(Long.MAX_VALUE, Spliterator.ORDERED) {
          @Override
          public boolean tryAdvance(Consumer<? super TableRow> action) {
            TableRow row = next();
            if (row != null) {
              action.accept(row);
            }
            return row != null;
          }
        },
        false);
  }
}
