/** Unprinted series: a counter for each entity, as one row of the history. */
@NullMarked
package io.tidemark.core.series;

import org.jspecify.annotations.NullMarked;
