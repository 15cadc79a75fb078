/** The names and formats of the archive's objects. Every later version must read them. */
@NullMarked
package io.tidemark.archive;

import org.jspecify.annotations.NullMarked;
