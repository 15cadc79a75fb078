/** {@code tidemark debug}: collects diagnostics for troubleshooting. */
@NullMarked
package io.tidemark.tools.debug;

import org.jspecify.annotations.NullMarked;
