/** Issues time-based IDs from reserved time windows. */
@NullMarked
package io.tidemark.node.issue.window;

import org.jspecify.annotations.NullMarked;
