/** Leases on names and on worker numbers. */
@NullMarked
package io.tidemark.http.api.lease;

import org.jspecify.annotations.NullMarked;
