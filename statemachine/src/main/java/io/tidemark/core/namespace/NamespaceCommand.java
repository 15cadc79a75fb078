package io.tidemark.core.namespace;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;

/** Commands that create, change and delete namespaces, decided by {@link NamespaceRules}. */
public sealed interface NamespaceCommand extends Command {

  /**
   * Creates or changes a namespace.
   *
   * @param neverIssued whether an operator asserts that the cluster from which this one was
   *     restored never issued IDs under this name; ignored unless the cluster's floor is exact
   * @param immediateRetention whether a shorter retention takes effect without a {@linkplain
   *     FormerRetention wait}
   * @param spelling the {@linkplain KeySpelling Redis key} for which it is created; else empty
   */
  record PutNamespace(
      NamespaceName namespace,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued,
      boolean immediateRetention,
      String spelling)
      implements NamespaceCommand {

    /** Creates a command without a spelling. */
    public PutNamespace(
        NamespaceName namespace,
        NamespaceRule rule,
        Precondition precondition,
        boolean neverIssued,
        boolean immediateRetention) {
      this(namespace, rule, precondition, neverIssued, immediateRetention, "");
    }

    @Override
    public int featureLevel() {
      return Math.max(
          Math.max(rule.featureLevel(), precondition.featureLevel()),
          Math.max(
              immediateRetention ? FeatureLevel.DELAYED_RETENTION : 1,
              spelling.isEmpty() ? 1 : FeatureLevel.KEY_SPELLINGS));
    }
  }

  /** Deletes a namespace. A tombstone keeps its rule and high-water marks. */
  record DeleteNamespace(NamespaceName namespace, Precondition precondition)
      implements NamespaceCommand {

    @Override
    public int featureLevel() {
      return precondition.featureLevel();
    }
  }
}
