/** Idempotent requests, and refs that bind a document to its number. */
@NullMarked
package io.tidemark.core.document;

import org.jspecify.annotations.NullMarked;
