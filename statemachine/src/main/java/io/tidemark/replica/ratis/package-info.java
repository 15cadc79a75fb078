/**
 * Connects a replica to Apache Ratis, and works around Ratis' pitfalls. {@link
 * io.tidemark.replica.ratis.ReplicaStateMachine} receives Ratis' calls, and {@link
 * io.tidemark.replica.ratis.GuardedGrpc} guards its transport. The formats of Ratis' files are in
 * {@code io.tidemark.replica.disk}.
 *
 * <p>{@code docs/internals/ratis-and-lmdb.md} lists the pitfalls, and {@code
 * docs/internals/dependencies.md} says what to check when Ratis is upgraded.
 */
@NullMarked
package io.tidemark.replica.ratis;

import org.jspecify.annotations.NullMarked;
