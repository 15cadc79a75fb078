/** Compares the documents of a file with those of a register, in bounded memory. */
@NullMarked
package io.tidemark.importer.reconcile;

import org.jspecify.annotations.NullMarked;
