package io.tidemark.tools.cluster.reconcile;

import io.tidemark.server.command.ExitCode;

/** The result of one {@linkplain Reconciler#step step}. */
public sealed interface StepResult {

  /** The voters are as the target demands. */
  record Reached() implements StepResult {}

  /** One change was made. More may be needed. */
  record Changed(Change change) implements StepResult {}

  /**
   * No change is possible now, or one is still in progress.
   *
   * @param exitCode classifies the reason; {@link ExitCode#NOT_ALLOWED} if the key was refused
   */
  record Waiting(ExitCode exitCode, String reason) implements StepResult {}
}
