/** The commands that plan, run and check tests. */
@NullMarked
package io.tidemark.jepsen.run;

import org.jspecify.annotations.NullMarked;
