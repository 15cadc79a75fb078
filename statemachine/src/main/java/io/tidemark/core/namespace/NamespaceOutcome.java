package io.tidemark.core.namespace;

import io.tidemark.core.command.Outcome;

/** The result of a successful {@link NamespaceCommand}. */
public sealed interface NamespaceOutcome extends Outcome {

  /**
   * The namespace was stored.
   *
   * @param created whether it is new
   */
  record NamespacePut(NamespaceRecord namespace, boolean created) implements NamespaceOutcome {}

  /** The namespace was replaced by a tombstone. */
  record NamespaceDeleted(NamespaceRecord tombstone) implements NamespaceOutcome {}
}
