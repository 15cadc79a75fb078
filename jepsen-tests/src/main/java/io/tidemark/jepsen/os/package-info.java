/** Control over a node's environment: its network, clock and disk. */
@NullMarked
package io.tidemark.jepsen.os;

import org.jspecify.annotations.NullMarked;
