package io.tidemark.node.cluster.member;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.read.AppliedWaits;
import io.tidemark.node.recovery.archive.ArchiveFeed;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.AppliedListener;
import java.util.List;
import java.util.function.Supplier;

/**
 * Forwards apply notifications, tracks the membership, feeds the archive, and wakes callers that
 * wait for an index.
 */
record WakingListener(
    AppliedListener next, AppliedWaits waits, MembershipWatch membership, ArchiveFeed archive)
    implements AppliedListener {

  @Override
  public void applied(LogPosition position, Entry entry, List<Reply> replies) {
    next.applied(position, entry, replies);
  }

  @Override
  public void logged(Supplier<AppliedEntry> entry, List<Reply> replies) {
    archive.logged(entry, replies);
  }

  @Override
  public void stateReplaced(ClusterRecord cluster) {
    next.stateReplaced(cluster);
    archive.stateReplaced(cluster.applied().index());
    membership.onMembership(cluster);
  }

  @Override
  public void membersChanged(ClusterRecord cluster) {
    next.membersChanged(cluster);
    membership.onMembership(cluster);
  }

  @Override
  public void advanced(LogPosition position) {
    next.advanced(position);
    waits.applied(position.index());
  }
}
