package io.tidemark.core.access;

import io.tidemark.access.AccessMode;
import io.tidemark.access.KeyId;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether access is granted to those only who may have it.
 *
 * @param generation rises with every change of who may do what, so that what was judged before can
 *     be judged again
 * @param roots the keys that may do everything, at most {@link #ROOTS_MAX}
 */
public record AccessRecord(AccessMode mode, long generation, List<KeyId> roots) {

  /** Where this record is stored. */
  public static final TableId<OneRow, AccessRecord> TABLE =
      new TableId<>("access", 7, FeatureLevel.ACCESS, 1);

  /** The most keys that may do everything. */
  public static final int ROOTS_MAX = 32;

  /** Of a cluster in which nobody has said anything about it. */
  public static final AccessRecord OPEN = new AccessRecord(AccessMode.OFF, 0, List.of());

  public AccessRecord {
    roots = List.copyOf(roots);
  }

  /** What is in force. */
  public static AccessRecord of(View view) {
    AccessRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? OPEN : stored;
  }

  /** After a change of who may do what. */
  AccessRecord next() {
    return new AccessRecord(mode, generation + 1, roots);
  }

  AccessRecord in(AccessMode changed) {
    return new AccessRecord(changed, generation, roots);
  }

  AccessRecord with(KeyId root) {
    List<KeyId> more = new ArrayList<>(roots);
    more.add(root);
    return new AccessRecord(mode, generation, more);
  }

  AccessRecord without(KeyId root) {
    return new AccessRecord(
        mode, generation, roots.stream().filter(id -> !id.equals(root)).toList());
  }
}
