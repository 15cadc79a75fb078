/** Leases with fencing tokens, and pools of worker numbers for external generators. */
@NullMarked
package io.tidemark.core.lease;

import org.jspecify.annotations.NullMarked;
