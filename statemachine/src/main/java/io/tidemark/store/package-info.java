/** The implementations of {@link io.tidemark.core.state.Store}: one on LMDB and one in memory. */
@NullMarked
package io.tidemark.store;

import org.jspecify.annotations.NullMarked;
