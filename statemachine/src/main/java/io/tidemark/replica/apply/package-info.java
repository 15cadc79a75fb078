/**
 * Applies log entries: to the live store as they are committed ({@link
 * io.tidemark.replica.apply.EntryApplier}), and again to other stores, with the same result.
 */
@NullMarked
package io.tidemark.replica.apply;

import org.jspecify.annotations.NullMarked;
