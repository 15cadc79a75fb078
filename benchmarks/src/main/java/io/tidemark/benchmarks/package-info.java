/** The baseline servers that Tidemark is compared with. */
@NullMarked
package io.tidemark.benchmarks;

import org.jspecify.annotations.NullMarked;
