/** The limits of the history, and the command that changes them. */
@NullMarked
package io.tidemark.core.limit;

import org.jspecify.annotations.NullMarked;
