/** What a node's HTTPS requests to other systems share: trusted CAs, and describing failures. */
@NullMarked
package io.tidemark.node.outbound;

import org.jspecify.annotations.NullMarked;
