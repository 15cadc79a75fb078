package io.tidemark.core.namespace;

/** How a sequence is issued. */
public enum SequenceMode {
  /**
   * Nodes prefetch ranges and issue from memory: rising per node, roughly rising over the cluster.
   */
  RANGE,
  /**
   * Values are reserved after they were asked for: an ID asked for after another was received is
   * larger, on any node.
   */
  MONOTONIC,
  /**
   * No value leaves without a record of its fate: it belongs to a document, or a {@code GapRecord}
   * says why it doesn't. Nothing is reserved but for a request that can be made again.
   */
  GAPLESS
}
