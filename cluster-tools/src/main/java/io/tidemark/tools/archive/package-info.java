/** Commands for the continuous archive. */
@NullMarked
package io.tidemark.tools.archive;

import org.jspecify.annotations.NullMarked;
