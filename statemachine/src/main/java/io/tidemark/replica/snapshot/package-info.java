/**
 * Decides when a replica takes a snapshot, writes it in the background, and loads it. The format is
 * in {@code io.tidemark.snapshot}.
 */
@NullMarked
package io.tidemark.replica.snapshot;

import org.jspecify.annotations.NullMarked;
