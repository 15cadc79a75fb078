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
 * The reverse index from a range of numbers to its transaction. The key is the range's last value.
 *
 * @param first the range's first value
 */
public record TransactionOfValues(long first, String transaction) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, TransactionOfValues> TABLE =
      new TableId<>("transactions_by_value", 29, FeatureLevel.TRANSACTIONS, 20_000_000);

  /** Returns the transaction that has this number, or null if none is stored. */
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
