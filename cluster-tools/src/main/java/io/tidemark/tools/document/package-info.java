/** {@code tidemark documents}: the register of a namespace's documents. */
@NullMarked
package io.tidemark.tools.document;

import org.jspecify.annotations.NullMarked;
