/** A node's metrics. */
@NullMarked
package io.tidemark.node.meter;

import org.jspecify.annotations.NullMarked;
