package io.tidemark.core.incarnation;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import org.jspecify.annotations.Nullable;

/** Commands by which a process registers and reports its clock. */
public sealed interface IncarnationCommand extends Command {

  /**
   * Gives the proposing process an incarnation number and supersedes the node's older incarnations.
   * Idempotent per process.
   *
   * @param processNonce random name of the process, 1 to 64 characters
   * @param offer a random secret for a cluster that has none; ignored below feature level 2
   * @param knownLevel the highest feature level that the process knows; the cluster rises to what
   *     the current process of every voter knows
   */
  record RegisterIncarnation(String processNonce, @Nullable ClusterSecret offer, int knownLevel)
      implements IncarnationCommand {

    /** Registers a process of this version. */
    public RegisterIncarnation(String processNonce, @Nullable ClusterSecret offer) {
      this(processNonce, offer, FeatureLevel.LATEST);
    }

    /** Registers a process of this version, which offers no secret. */
    public RegisterIncarnation(String processNonce) {
      this(processNonce, null);
    }
  }

  /** Carries nothing: the envelope's clock is the report. */
  record ReportClock() implements IncarnationCommand {}
}
