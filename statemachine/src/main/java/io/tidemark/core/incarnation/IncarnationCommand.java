package io.tidemark.core.incarnation;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import org.jspecify.annotations.Nullable;

/** Commands by which a process registers and reports its clock. */
public sealed interface IncarnationCommand extends Command {

  /**
   * Assigns an incarnation number to the proposing process, and supersedes the node's older
   * incarnations. Idempotent per process.
   *
   * @param processNonce a random identifier of the process, 1 to 64 characters
   * @param offer a random secret, used if the cluster has none; ignored below feature level 2
   * @param knownLevel the highest feature level that the process supports; the cluster advances to
   *     the highest level that the current processes of all voters support
   */
  record RegisterIncarnation(String processNonce, @Nullable ClusterSecret offer, int knownLevel)
      implements IncarnationCommand {

    /** Registers a process of this version. */
    public RegisterIncarnation(String processNonce, @Nullable ClusterSecret offer) {
      this(processNonce, offer, FeatureLevel.LATEST);
    }

    /** Registers a process of this version without offering a secret. */
    public RegisterIncarnation(String processNonce) {
      this(processNonce, null);
    }
  }

  /** Reports the proposer's clock, which is in the envelope. */
  record ReportClock() implements IncarnationCommand {}
}
