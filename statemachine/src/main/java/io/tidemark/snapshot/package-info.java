/**
 * Snapshots of the replicated state as one file, written in the background and verified before use.
 * {@code docs/internals/encoding.md} describes the format.
 */
@NullMarked
package io.tidemark.snapshot;

import org.jspecify.annotations.NullMarked;
