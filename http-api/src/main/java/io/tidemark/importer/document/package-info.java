/** Finds the documents in a table, as people and accounting systems save it. */
@NullMarked
package io.tidemark.importer.document;

import org.jspecify.annotations.NullMarked;
