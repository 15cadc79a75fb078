package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies {@code --where}. In each column, one {@code =} must hold, and every {@code !=}. */
final class RowFilter {

  private final Map<Integer, List<Condition>> conditions;

  RowFilter(Header header, FileOptions options) {
    this.conditions =
        options.where().stream()
            .collect(
                Collectors.groupingBy(condition -> header.require(condition.heading(), "--where")));
  }

  boolean keeps(TableRow row) {
    for (Map.Entry<Integer, List<Condition>> column : conditions.entrySet()) {
      if (!hold(column.getValue(), row.text(column.getKey()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the row leaves all tested cells empty, as a further line item may. */
  boolean isSilentOn(TableRow row) {
    return conditions.keySet().stream().allMatch(position -> row.text(position).isEmpty());
  }

  private static boolean hold(List<Condition> conditions, String cell) {
    boolean hasChoices = false;
    boolean isChosen = false;
    for (Condition condition : conditions) {
      if (!condition.isNegated()) {
        hasChoices = true;
        isChosen |= condition.holdsFor(cell);
      } else if (!condition.holdsFor(cell)) {
        return false;
      }
    }
    return isChosen || !hasChoices;
  }
}
