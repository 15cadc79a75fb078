/** Leases, and worker numbers for generators outside the cluster. */
@NullMarked
package io.tidemark.node.lease;

import org.jspecify.annotations.NullMarked;
