/**
 * Authentication, authorization and quotas, based on this node's copy of the replicated state.
 * Independent of HTTP and Raft.
 */
@NullMarked
package io.tidemark.node.access;

import org.jspecify.annotations.NullMarked;
