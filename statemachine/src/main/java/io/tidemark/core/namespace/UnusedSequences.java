package io.tidemark.core.namespace;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.List;

/**
 * The sequences with periods that were unused in a backup. Their rules weren't frozen yet, so the
 * backup doesn't show which periods the old cluster opened. A restore freezes them, so each is
 * unused in one restore at most.
 */
public final class UnusedSequences {

  /** For each, the epoch of the cluster that was restored from that backup. */
  public static final TableId<NamespaceKey, Long> TABLE =
      new TableId<>("unused_sequences", 60, FeatureLevel.UNUSED_SEQUENCES, TableId.SHARED);

  private UnusedSequences() {}

  /** Finds them in a backup. Includes tombstones, which may have been recreated with any rule. */
  public static List<NamespaceKey> in(View backup) {
    List<NamespaceKey> unused = new ArrayList<>();
    backup
        .table(NamespaceRecord.TABLE)
        .scanAll((key, namespace) -> {
          SequenceRule rule = namespace.rule().sequence();
          if (rule != null && rule.resets() && !namespace.isFrozen()) {
            unused.add(key);
          }
          return true;
        });
    return unused;
  }

  /** Returns whether the namespace was one of them in the backup that began this epoch. */
  static boolean includes(View view, NamespaceRecord namespace, long epoch) {
    Long stored = view.table(TABLE).get(namespace.key());
    return stored != null && stored == epoch;
  }
}
