/** {@code tidemark lease}: leases and worker numbers. */
@NullMarked
package io.tidemark.tools.lease;

import org.jspecify.annotations.NullMarked;
