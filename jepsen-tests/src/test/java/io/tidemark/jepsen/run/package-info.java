/** Tests of release runs and their requirements. */
@NullMarked
package io.tidemark.jepsen.run;

import org.jspecify.annotations.NullMarked;
