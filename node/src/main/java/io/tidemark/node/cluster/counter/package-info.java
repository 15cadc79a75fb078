/** Brings requests for ordered counters to the leader, and confirms that it still leads. */
@NullMarked
package io.tidemark.node.cluster.counter;

import org.jspecify.annotations.NullMarked;
