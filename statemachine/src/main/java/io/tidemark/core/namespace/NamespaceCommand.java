package io.tidemark.core.namespace;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.NamespaceName;

/** Commands that create, change and delete namespaces, decided by {@link NamespaceRules}. */
public sealed interface NamespaceCommand extends Command {

  /**
   * Creates or changes a namespace.
   *
   * @param neverIssued whether an operator vouches that the cluster which this one was restored
   *     from never issued under the name; nothing to a cluster whose floor is not exact
   */
  record PutNamespace(
      NamespaceName namespace, NamespaceRule rule, Precondition precondition, boolean neverIssued)
      implements NamespaceCommand {

    /** A change for which nobody vouches. */
    public PutNamespace(NamespaceName namespace, NamespaceRule rule, Precondition precondition) {
      this(namespace, rule, precondition, false);
    }

    @Override
    public int featureLevel() {
      return rule.featureLevel();
    }
  }

  /** Deletes a namespace; a tombstone keeps its rule and marks. */
  record DeleteNamespace(NamespaceName namespace, Precondition precondition)
      implements NamespaceCommand {}
}
