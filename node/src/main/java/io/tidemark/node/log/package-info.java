/**
 * A member's interface to the replicated log: proposing commands and reading the resulting state.
 * Independent of any Raft library.
 */
@NullMarked
package io.tidemark.node.log;

import org.jspecify.annotations.NullMarked;
