/** {@code tidemark demo}: a whole cluster on this machine, or one node for tests. */
@NullMarked
package io.tidemark.tools.demo;

import org.jspecify.annotations.NullMarked;
