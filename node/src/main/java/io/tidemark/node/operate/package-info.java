/** Cluster administration: status, membership changes, draining and leadership transfer. */
@NullMarked
package io.tidemark.node.operate;

import org.jspecify.annotations.NullMarked;
