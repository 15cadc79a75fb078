/** Writes files durably, and creates files that only their owner can access. */
@NullMarked
package io.tidemark.files;

import org.jspecify.annotations.NullMarked;
