/** Names, identifiers and other small values that all subjects of the core share. */
@NullMarked
package io.tidemark.core.value;

import org.jspecify.annotations.NullMarked;
