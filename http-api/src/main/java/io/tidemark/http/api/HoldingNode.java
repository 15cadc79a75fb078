package io.tidemark.http.api;

import java.time.Instant;

/**
 * A node that may still use the state from before a change.
 *
 * @param node the node's name
 * @param until the latest time at which it stops using the previous state
 */
public record HoldingNode(String node, Instant until) {}
