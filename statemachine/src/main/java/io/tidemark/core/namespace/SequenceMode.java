package io.tidemark.core.namespace;

/** How a sequence is issued. */
public enum SequenceMode {
  /**
   * Nodes prefetch ranges and issue from memory. IDs increase per node, and roughly across the
   * cluster.
   */
  RANGE,
  /**
   * Values are reserved on demand. An ID requested after another was received is larger, on any
   * node.
   */
  MONOTONIC,
  /**
   * Every value is accounted for: it belongs to a document, or a gap record explains why not. Only
   * idempotent requests can reserve values.
   */
  GAPLESS
}
