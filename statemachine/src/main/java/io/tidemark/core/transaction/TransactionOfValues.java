package io.tidemark.core.transaction;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whose numbers values are. Its key is that of a range which begins with the last of them.
 *
 * @param first of the values
 */
public record TransactionOfValues(long first, String transaction) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, TransactionOfValues> TABLE =
      new TableId<>("transactions_by_value", 29, FeatureLevel.ACCESS, 20_000_000);

  /** The transaction that a value is a number of; null if none is known. */
  public static @Nullable TransactionRecord of(View view, LineKey line, long value) {
    List<TransactionKey> found = new ArrayList<>(1);
    view.table(TABLE)
        .scan(
            new RangeKey(line, value),
            (last, values) -> {
              if (last.line().equals(line) && values.first() <= value) {
                found.add(new TransactionKey(line.tenant(), values.transaction()));
              }
              return false;
            });
    return found.isEmpty() ? null : view.table(TransactionRecord.TABLE).get(found.getFirst());
  }
}
