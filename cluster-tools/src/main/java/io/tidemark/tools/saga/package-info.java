/** {@code tidemark saga} and {@code destination}: compensation webhooks and their allowed URLs. */
@NullMarked
package io.tidemark.tools.saga;

import org.jspecify.annotations.NullMarked;
