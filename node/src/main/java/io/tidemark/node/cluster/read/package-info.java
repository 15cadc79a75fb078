/** Groups reads and counter requests, confirms a read index, and waits until it is applied. */
@NullMarked
package io.tidemark.node.cluster.read;

import org.jspecify.annotations.NullMarked;
