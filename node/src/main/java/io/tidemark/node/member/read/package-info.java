/** Linearizable reads: confirming a read index and waiting until it is applied. */
@NullMarked
package io.tidemark.node.member.read;

import org.jspecify.annotations.NullMarked;
