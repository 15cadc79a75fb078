package io.tidemark.core.register;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import java.util.List;

/** Commands that complete and correct the register, decided by {@link RegisterRules}. */
public sealed interface RegisterCommand extends Command {

  NamespaceName namespace();

  /** Returns the reason that the caller gave; may be empty. */
  default String reason() {
    return "";
  }

  @Override
  default int featureLevel() {
    return FeatureLevel.REGISTER;
  }

  /**
   * Imports all rows, or none. Rows that are already recorded change nothing, so it can be
   * repeated.
   *
   * @param generation the namespace generation that the proposer expects; a mismatch is rejected
   * @param update whether to also apply cancellations to recorded documents, and to fill in what
   *     they lack. A held namespace takes cancellations and reasons anyway
   * @param scope the other namespaces in which the caller may change a transaction; all if unstated
   * @param overwrite whether an update may also replace dates and reasons, and reverse the
   *     cancellation with which a document was imported
   */
  record Import(
      NamespaceName namespace,
      long generation,
      List<ImportRow> rows,
      boolean update,
      IssueScope scope,
      boolean overwrite)
      implements RegisterCommand {

    /** The maximum number of rows. */
    public static final int ROWS_MAX = 500;

    public Import {
      rows = List.copyOf(rows);
    }

    @Override
    public int featureLevel() {
      if (overwrite) {
        return FeatureLevel.IMPORT_OVERWRITES;
      }
      int own = update || scope.isStated() ? FeatureLevel.IMPORT_UPDATES : FeatureLevel.REGISTER;
      return rows.stream().mapToInt(ImportRow::featureLevel).reduce(own, Math::max);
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

  /** Cancels the document that has a value of a sequence. It can be repeated. */
  record CancelValue(
      NamespaceName namespace, String series, PeriodLabel label, long value, String reason)
      implements RegisterCommand {
    @Override
    public int featureLevel() {
      return FeatureLevel.CANCEL_BY_ID;
    }
  }

  /** Cancels the document that has an ID which is not from a sequence. It can be repeated. */
  record CancelId(NamespaceName namespace, String id, String reason) implements RegisterCommand {
    @Override
    public int featureLevel() {
      return FeatureLevel.CANCEL_BY_ID;
    }
  }

  /**
   * Gives a reason for values that were all skipped. It can be repeated.
   *
   * @param series ignored unless series have their own lines
   * @param last inclusive
   * @param reason 1 to 255 characters
   * @param keepsReasons whether to refuse if one of the values has another reason
   */
  record ExplainGap(
      NamespaceName namespace,
      String series,
      PeriodLabel label,
      long first,
      long last,
      String reason,
      boolean keepsReasons)
      implements RegisterCommand {
    @Override
    public int featureLevel() {
      return keepsReasons ? FeatureLevel.KEPT_GAP_REASONS : FeatureLevel.GAP_REASONS;
    }
  }
}
