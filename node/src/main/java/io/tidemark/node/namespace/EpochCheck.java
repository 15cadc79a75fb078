package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClusterState;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a snowflake epoch that members below {@link FeatureLevel#FINE_EPOCHS} can store but not
 * show, so that they could no longer list the tenant's namespaces. The core accepts such a rule at
 * every level, because old logs can contain one.
 */
final class EpochCheck {

  private EpochCheck() {}

  static void require(ClusterState state, NamespaceKey key, NamespaceRule rule) {
    if (state.featureLevel() >= FeatureLevel.FINE_EPOCHS
        || !(rule.form() instanceof Form.LaidOut(SnowflakeRule layout))
        || !rule.faults().isEmpty()
        || isShownByOlderMembers(layout)) {
      return;
    }
    state.catchUp();
    if (state.readLocal(
        view -> hasLayout(StoredNamespaces.find(view, key.tenant(), key.name()), layout))) {
      return; // The layout is frozen, so a refusal would only prevent other changes.
    }
    state.requireFeatureLevel(
        FeatureLevel.FINE_EPOCHS,
        level ->
            "the epoch of namespace %s has milliseconds, which needs feature level %d, the cluster is at %d; use a whole second, or upgrade every member and finish the upgrade first"
                .formatted(key.name(), FeatureLevel.FINE_EPOCHS, level));
  }

  private static boolean hasLayout(@Nullable NamespaceRecord stored, SnowflakeRule rule) {
    return stored != null
        && stored.rule().form() instanceof Form.LaidOut(SnowflakeRule known)
        && known.layout().equals(rule.layout());
  }

  private static boolean isShownByOlderMembers(SnowflakeRule rule) {
    return rule.epochMillis() % 1_000 == 0
        || Stream.of(SnowflakePreset.values()).anyMatch(preset -> preset.isNameOf(rule.layout()));
  }
}
