/** Moves high-water marks, and ends the holds of a restore, at an administrator's request. */
@NullMarked
package io.tidemark.node.namespace.mark;

import org.jspecify.annotations.NullMarked;
