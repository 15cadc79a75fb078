/** Periodic tasks. */
@NullMarked
package io.tidemark.node.schedule;

import org.jspecify.annotations.NullMarked;
