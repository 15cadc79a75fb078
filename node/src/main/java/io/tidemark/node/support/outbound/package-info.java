/**
 * Shared support for a node's HTTPS requests to other systems: trusted CAs, proxies and failure
 * messages.
 */
@NullMarked
package io.tidemark.node.support.outbound;

import org.jspecify.annotations.NullMarked;
