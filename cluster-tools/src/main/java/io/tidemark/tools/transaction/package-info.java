/** {@code tidemark tx}: transactions that reserve document numbers. */
@NullMarked
package io.tidemark.tools.transaction;

import org.jspecify.annotations.NullMarked;
