/** The hash-chained audit log. */
@NullMarked
package io.tidemark.core.event;

import org.jspecify.annotations.NullMarked;
