/** Decodes IDs with a namespace's rule, or by recognizing their format. */
@NullMarked
package io.tidemark.node.decode;

import org.jspecify.annotations.NullMarked;
