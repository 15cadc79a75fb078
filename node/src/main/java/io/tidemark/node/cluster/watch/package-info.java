/** Periodic checks of the leader, connections, certificates and peer progress. */
@NullMarked
package io.tidemark.node.cluster.watch;

import org.jspecify.annotations.NullMarked;
