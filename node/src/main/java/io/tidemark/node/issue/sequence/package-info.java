/** Issues sequences: from reserved ranges, or with one reservation per request. */
@NullMarked
package io.tidemark.node.issue.sequence;

import org.jspecify.annotations.NullMarked;
