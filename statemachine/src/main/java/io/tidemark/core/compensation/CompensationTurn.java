package io.tidemark.core.compensation;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import java.util.Comparator;

/** Key of the index of pending compensations, ordered by due time. */
public record CompensationTurn(long dueMillis, CompensationKey compensation)
    implements Comparable<CompensationTurn> {

  /** Where the index is stored. */
  public static final TableId<CompensationTurn, OneRow> TABLE =
      new TableId<>(
          "compensation_turns", 35, FeatureLevel.COMPENSATIONS, CompensationRecord.ROWS_MAX);

  private static final Comparator<CompensationTurn> ORDER =
      Comparator.comparingLong(CompensationTurn::dueMillis)
          .thenComparing(CompensationTurn::compensation);

  @Override
  public int compareTo(CompensationTurn other) {
    return ORDER.compare(this, other);
  }
}
