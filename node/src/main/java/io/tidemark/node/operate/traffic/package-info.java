/** Finds the busiest namespaces and callers, in bounded memory. */
@NullMarked
package io.tidemark.node.operate.traffic;

import org.jspecify.annotations.NullMarked;
