/**
 * Issues IDs from the ranges and windows that a node holds. It only proposes commands and is
 * notified of applied changes; it is independent of Raft.
 */
@NullMarked
package io.tidemark.node.issue;

import org.jspecify.annotations.NullMarked;
