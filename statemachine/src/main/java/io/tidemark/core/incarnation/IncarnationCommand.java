package io.tidemark.core.incarnation;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.ClusterSecret;
import org.jspecify.annotations.Nullable;

/** Commands by which a process registers, reports its clock, and finishes an upgrade. */
public sealed interface IncarnationCommand extends Command {

  /**
   * Assigns an incarnation number to the proposing process, and supersedes the node's older
   * incarnations. Idempotent per process.
   *
   * @param processNonce a random identifier of the process, 1 to 64 characters
   * @param offer a random secret, used if the cluster has none; ignored below feature level 2
   * @param knownLevel the highest feature level that the process supports, or a lower one if it
   *     holds back an upgrade; the cluster advances to the lowest one among the current processes
   *     of all voters
   */
  record RegisterIncarnation(String processNonce, @Nullable ClusterSecret offer, int knownLevel)
      implements IncarnationCommand {}

  /** Reports the proposer's clock, which is in the envelope. */
  record ReportClock() implements IncarnationCommand {}

  /**
   * Raises the feature level, whatever the voters have announced. It is never rejected: versions
   * that don't know it halt at its entry, so once it is in the log there is no way back. The
   * proposer therefore checks first that every member supports the level.
   */
  record FinishUpgrade(int level) implements IncarnationCommand {}
}
