/** Restores a backup into an unused directory for a new cluster. Needs no running node. */
@NullMarked
package io.tidemark.node.recovery.restore;

import org.jspecify.annotations.NullMarked;
