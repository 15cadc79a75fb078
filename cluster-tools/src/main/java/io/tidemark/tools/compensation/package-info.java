/** {@code tidemark saga} and {@code destination}: compensation webhooks and their allowed URLs. */
@NullMarked
package io.tidemark.tools.compensation;

import org.jspecify.annotations.NullMarked;
