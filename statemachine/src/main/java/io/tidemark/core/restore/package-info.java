/** Turns the state in a backup into the state of a new cluster that repeats no ID. */
@NullMarked
package io.tidemark.core.restore;

import org.jspecify.annotations.NullMarked;
