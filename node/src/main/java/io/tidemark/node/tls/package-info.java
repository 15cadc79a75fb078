/** Mutual TLS on the Raft port. Every member has a certificate that identifies it to its peers. */
@NullMarked
package io.tidemark.node.tls;

import org.jspecify.annotations.NullMarked;
