package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * The cluster's access mode and root keys.
 *
 * @param generation increases with every change of permissions, which invalidates cached decisions
 * @param roots the root keys, at most {@link #ROOTS_MAX}
 */
public record AccessRecord(AccessMode mode, long generation, List<AccessKeyId> roots) {

  /** Where this record is stored. */
  public static final TableId<OneRow, AccessRecord> TABLE =
      new TableId<>("access", 7, FeatureLevel.ACCESS, 1);

  /** The maximum number of root keys. */
  public static final int ROOTS_MAX = 32;

  /** The settings of a cluster in which access was never configured. */
  public static final AccessRecord OPEN = new AccessRecord(AccessMode.OFF, 0, List.of());

  public AccessRecord {
    roots = List.copyOf(roots);
  }

  /** Returns the current settings. */
  public static AccessRecord of(View view) {
    AccessRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? OPEN : stored;
  }

  /** Returns a copy with the next generation. */
  AccessRecord next() {
    return new AccessRecord(mode, generation + 1, roots);
  }

  AccessRecord in(AccessMode changed) {
    return new AccessRecord(changed, generation, roots);
  }

  AccessRecord with(AccessKeyId root) {
    List<AccessKeyId> more = new ArrayList<>(roots);
    more.add(root);
    return new AccessRecord(mode, generation, more);
  }

  AccessRecord without(AccessKeyId root) {
    return new AccessRecord(
        mode, generation, roots.stream().filter(id -> !id.equals(root)).toList());
  }
}
