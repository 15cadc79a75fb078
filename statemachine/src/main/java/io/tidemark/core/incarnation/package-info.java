/** The registration of node processes, which fences out their predecessors. */
@NullMarked
package io.tidemark.core.incarnation;

import org.jspecify.annotations.NullMarked;
