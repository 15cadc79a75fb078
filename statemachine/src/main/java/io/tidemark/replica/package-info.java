/**
 * Connects the replicated state to Raft. {@link io.tidemark.replica.ReplicaStateMachine} rebuilds
 * the state from snapshot and log at every startup, applies committed entries, and takes and
 * installs snapshots. {@code docs/internals/ratis-and-lmdb.md} lists what Apache Ratis leaves to
 * its users, and the remaining limitations.
 */
@NullMarked
package io.tidemark.replica;

import org.jspecify.annotations.NullMarked;
