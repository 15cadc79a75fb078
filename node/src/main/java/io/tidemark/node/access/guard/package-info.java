/** Wrappers around the node's services that authorize each request, whatever its protocol. */
@NullMarked
package io.tidemark.node.access.guard;

import org.jspecify.annotations.NullMarked;
