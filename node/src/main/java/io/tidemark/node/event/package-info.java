/** Reads the hash-chained audit log. */
@NullMarked
package io.tidemark.node.event;

import org.jspecify.annotations.NullMarked;
