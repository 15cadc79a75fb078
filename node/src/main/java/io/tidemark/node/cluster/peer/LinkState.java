package io.tidemark.node.cluster.peer;

/**
 * Whether a member's requests to one peer get responses. Serialized between nodes, so earlier
 * versions could not read a new constant.
 */
public enum LinkState {
  WORKS,
  /** Only requests that don't fill a packet get responses, as with a wrong MTU. */
  LOSES_LARGE_PACKETS,
  DOWN
}
