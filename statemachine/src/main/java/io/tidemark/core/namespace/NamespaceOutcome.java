package io.tidemark.core.namespace;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link NamespaceCommand}. */
public sealed interface NamespaceOutcome extends Outcome {

  /**
   * The namespace stands as asked.
   *
   * @param created whether it did not exist before
   */
  record NamespacePut(NamespaceRecord namespace, boolean created) implements NamespaceOutcome {}

  /** The namespace is a tombstone. */
  record NamespaceDeleted(NamespaceRecord tombstone) implements NamespaceOutcome {}
}
