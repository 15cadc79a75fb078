/** The commands that the Helm chart runs in its pods, because the image has no shell. */
@NullMarked
package io.tidemark.tools.kubernetes;

import org.jspecify.annotations.NullMarked;
