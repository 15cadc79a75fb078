/** Faults that halt a node, and the interface that handles them. */
@NullMarked
package io.tidemark.core.fault;

import org.jspecify.annotations.NullMarked;
