/** Creating, suspending, deleting and purging tenants, and reporting their usage. */
@NullMarked
package io.tidemark.node.tenant;

import org.jspecify.annotations.NullMarked;
