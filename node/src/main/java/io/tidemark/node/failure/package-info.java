/** Exceptions as messages for users. */
@NullMarked
package io.tidemark.node.failure;

import org.jspecify.annotations.NullMarked;
