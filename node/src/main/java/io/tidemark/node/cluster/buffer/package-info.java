/** Limits the direct memory that connections to the Raft port hold. */
@NullMarked
package io.tidemark.node.cluster.buffer;

import org.jspecify.annotations.NullMarked;
