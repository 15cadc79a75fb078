/** Periodic checks of the leader, the quorum, connections, certificates and peer progress. */
@NullMarked
package io.tidemark.node.member.watch;

import org.jspecify.annotations.NullMarked;
