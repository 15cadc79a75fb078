/** Imports a file into a register, or compares the two, for both the CLI and the upload routes. */
@NullMarked
package io.tidemark.importer;

import org.jspecify.annotations.NullMarked;
