/** Maps the time to the current period of a sequence that resets. */
@NullMarked
package io.tidemark.node.issue.period;

import org.jspecify.annotations.NullMarked;
