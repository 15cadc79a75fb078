package io.tidemark.core.register;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import java.util.List;

/** Commands that record what was issued outside this cluster, decided by {@link RegisterRules}. */
public sealed interface RegisterCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.REGISTER;
  }

  /**
   * Imports all rows, or none. Rows that are already recorded change nothing, so it can be
   * repeated.
   *
   * @param generation the namespace generation that the proposer expects; a mismatch is rejected
   */
  record Import(NamespaceName namespace, long generation, List<ImportRow> rows)
      implements RegisterCommand {

    /** The maximum number of rows. */
    public static final int ROWS_MAX = 500;

    public Import {
      rows = List.copyOf(rows);
    }
  }

  /**
   * Ends the hold of a namespace. It changes nothing if the namespace is not held.
   *
   * @param marks the highest number that was handed out, for each line on which it is not the
   *     highest imported one
   */
  record Resume(NamespaceName namespace, long generation, List<ForeignValue> marks)
      implements RegisterCommand {

    /** The maximum number of marks. */
    public static final int MARKS_MAX = 500;

    public Resume {
      marks = List.copyOf(marks);
    }
  }
}
