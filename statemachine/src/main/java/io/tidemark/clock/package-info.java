/** The monotonic clock, which everything outside the core uses for timeouts and rates. */
@NullMarked
package io.tidemark.clock;

import org.jspecify.annotations.NullMarked;
