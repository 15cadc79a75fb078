/** Issuer nodes: their leases, and the few commands that they may propose. */
@NullMarked
package io.tidemark.core.issuer;

import org.jspecify.annotations.NullMarked;
