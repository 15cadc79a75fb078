package io.tidemark.node.service;

import io.tidemark.node.peer.MemberStatus;
import io.tidemark.node.peer.UpgradeState;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows and finishes an upgrade. Every method can block until the request deadline, so call it from
 * a virtual thread.
 */
public interface Upgrades {

  /** Returns the state of the upgrade. Needs a quorum, because a stale level would mislead. */
  Result<Progress> progress(RequestContext context);

  /**
   * Raises the feature level to that of the newest version in the cluster, which ends the
   * possibility of a rollback. Fails unless every member is reachable and supports that level. Does
   * nothing if the cluster has reached it already.
   */
  Result<Finished> finish(RequestContext context);

  /**
   * The state of an upgrade.
   *
   * @param level the cluster's feature level
   * @param targetLevel the highest level that any member supports
   * @param obstacles why the upgrade can't be finished now; empty if it can, or is finished
   */
  record Progress(
      int level, int targetLevel, List<MemberProgress> members, List<String> obstacles) {

    public Progress {
      members = List.copyOf(members);
      obstacles = List.copyOf(obstacles);
    }

    /** Returns whether the cluster has reached the target level. */
    public boolean isFinished() {
      return level >= targetLevel;
    }
  }

  /**
   * One member's part in an upgrade.
   *
   * @param upgrade null if the member did not respond
   */
  record MemberProgress(MemberStatus status, @Nullable UpgradeState upgrade) {}

  /** The feature level before and after {@link #finish}. */
  record Finished(int from, int to) {}
}
