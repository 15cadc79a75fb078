/**
 * Copies the checkpoint of a snapshot from the leader to a follower, before Ratis sends the
 * snapshot's file. The leader offers the checkpoint ({@link
 * io.tidemark.replica.transfer.FollowerCatchUp}), and the follower downloads the files that it
 * lacks ({@link io.tidemark.replica.transfer.CheckpointReceiver}).
 */
@NullMarked
package io.tidemark.replica.transfer;

import org.jspecify.annotations.NullMarked;
