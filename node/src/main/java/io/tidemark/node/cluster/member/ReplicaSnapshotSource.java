package io.tidemark.node.cluster.member;

import io.tidemark.core.value.LogPosition;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import java.util.concurrent.CompletableFuture;

/** Takes on-demand snapshots from the replica's state machine. */
record ReplicaSnapshotSource(ReplicaStateMachine stateMachine, MemberFiles files)
    implements OnDemandSnapshots.Source {

  @Override
  public LogPosition newest() {
    return stateMachine.latestSnapshot();
  }

  @Override
  public long newestBytes() {
    return files.snapshotBytes();
  }

  @Override
  public CompletableFuture<LogPosition> take() {
    return stateMachine.takeSnapshotNow();
  }
}
