/** The commands of {@code tidemark tenant}. */
@NullMarked
package io.tidemark.tools.tenant;

import org.jspecify.annotations.NullMarked;
