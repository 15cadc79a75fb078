package io.tidemark.core.namespace;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * When a held namespace was resumed.
 *
 * @param epochs the cluster's epoch at each time, ascending
 */
public record ResumeRecord(List<Long> epochs) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, ResumeRecord> TABLE =
      new TableId<>("resumes", 48, FeatureLevel.RESTORE_BY_NAMESPACE, TableId.SHARED);

  private static final ResumeRecord NEVER = new ResumeRecord(List.of());

  public ResumeRecord {
    epochs = List.copyOf(epochs);
  }

  public static ResumeRecord of(View view, NamespaceKey namespace) {
    return Objects.requireNonNullElse(view.table(TABLE).get(namespace), NEVER);
  }

  /** Returns a copy that was also resumed in this epoch. */
  public ResumeRecord and(long epoch) {
    return new ResumeRecord(Stream.concat(epochs.stream(), Stream.of(epoch)).toList());
  }

  boolean isWithin(long fromEpoch, long endEpoch) {
    return epochs.stream().anyMatch(epoch -> epoch >= fromEpoch && epoch < endEpoch);
  }
}
