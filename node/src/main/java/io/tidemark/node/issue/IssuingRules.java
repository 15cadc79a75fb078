package io.tidemark.node.issue;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import java.util.Optional;

/**
 * Finds the rule that a namespace issues by.
 *
 * <p>A tenant that has stored no namespace {@code default} has an implicit one that issues UUIDv7.
 * It has no row, so it works for every tenant at every feature level, uses none of the tenant's
 * quota, and does not keep the tenant from being deleted.
 */
public final class IssuingRules {

  /** Below the generation of every stored rule, so that storing one replaces it. */
  private static final long IMPLICIT_GENERATION = 0;

  private IssuingRules() {}

  /** Returns the namespace, stored or implicit; empty if it is absent or deleted. */
  public static Optional<NamespaceRecord> find(View view, NamespaceKey key) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(key);
    if (stored != null && !stored.deleted()) {
      return Optional.of(stored);
    }
    // The callers of a deleted sequence expect numbers, and must not silently get UUIDs.
    boolean implicit =
        key.name().equals(NamespaceName.DEFAULT)
            && (stored == null || !stored.pastUse().reserved())
            && TenantRecord.of(view, key.tenant()) != null;
    return implicit ? Optional.of(implicitDefault(key)) : Optional.empty();
  }

  /** Returns whether the namespace has no row, so that no command can name it. */
  static boolean isImplicit(NamespaceRecord namespace) {
    return namespace.generation() == IMPLICIT_GENERATION;
  }

  private static NamespaceRecord implicitDefault(NamespaceKey key) {
    return NamespaceRecord.of(
        key, 0, IMPLICIT_GENERATION, NamespaceRule.of(Kind.UUID7), PastUse.NONE);
  }
}
