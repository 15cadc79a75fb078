package io.tidemark.core.window;

import io.tidemark.core.command.Command;

/** Commands on time windows and snowflake worker numbers, decided by {@link WindowRules}. */
public sealed interface WindowCommand extends Command {

  /** How far a window may run ahead of replicated time. */
  long WINDOW_AHEAD_MILLIS_MAX = 60_000;

  /**
   * Moves the end of a window forward, compare-and-set. The same nonce again is accepted, so a lost
   * reply is no conflict.
   *
   * @param expectedEndMillis the window's end as the owner knows it; 0 if there was none
   * @param newEndMillis exclusive; at most {@link WindowCommand#WINDOW_AHEAD_MILLIS_MAX} after
   *     replicated time
   */
  record ExtendWindow(WindowOwner owner, long expectedEndMillis, long newEndMillis)
      implements WindowCommand {}

  /**
   * Takes a worker number of a class for the proposing incarnation, with a window. The same nonce
   * again is answered with the same window.
   *
   * @param windowEndMillis exclusive, bounded as in {@link ExtendWindow}
   */
  record ClaimWorker(WorkerClass workerClass, long windowEndMillis) implements WindowCommand {}

  /**
   * Gives a worker number back. The proposer has stopped stamping before it proposes this.
   *
   * @param usedUntilMillis exclusive: the owner never stamped at or after it
   */
  record ReleaseWorker(WorkerKey worker, long usedUntilMillis) implements WindowCommand {}
}
