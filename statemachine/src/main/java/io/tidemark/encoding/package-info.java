/**
 * The storage and wire format of the replicated state: log entries, replies and table rows. It is
 * versioned, deterministic and written field by field, so that neither a refactoring nor a library
 * upgrade changes a byte. {@code docs/internals/encoding.md} is the specification.
 */
@NullMarked
package io.tidemark.encoding;

import org.jspecify.annotations.NullMarked;
