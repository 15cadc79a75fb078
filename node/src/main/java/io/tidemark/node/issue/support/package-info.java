/** What all generators share: their interface, their context and the renewal of holdings. */
@NullMarked
package io.tidemark.node.issue.support;

import org.jspecify.annotations.NullMarked;
