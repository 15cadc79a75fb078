/** The size and eviction of caches. */
@NullMarked
package io.tidemark.node.support.cache;

import org.jspecify.annotations.NullMarked;
