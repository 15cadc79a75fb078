package io.tidemark.core.window;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.WorkerRange;
import org.jspecify.annotations.Nullable;

/**
 * Commands on time windows and snowflake worker numbers, decided by {@link WindowRules}.
 *
 * <p>The holder of a worker number is an incarnation together with the {@code workers} that it
 * claimed from; null stands for the whole class. A process that serves several ranges is therefore
 * several holders, which exclude each other as different processes do.
 */
public sealed interface WindowCommand extends Command {

  /** How far a window may run ahead of replicated time. */
  long WINDOW_AHEAD_MILLIS_MAX = 60_000;

  /**
   * Extends a window by compare-and-set. A retry with the same nonce succeeds, so a lost reply
   * causes no conflict.
   *
   * @param expectedEndMillis the current end as the owner knows it; 0 if there is no window yet
   * @param newEndMillis exclusive; at most {@link #WINDOW_AHEAD_MILLIS_MAX} after replicated time
   */
  record ExtendWindow(
      WindowOwner owner, long expectedEndMillis, long newEndMillis, @Nullable WorkerRange workers)
      implements WindowCommand {

    @Override
    public int featureLevel() {
      return WorkerRange.featureLevel(workers, 1);
    }
  }

  /**
   * Claims a worker number and a window for the proposing incarnation. A retry returns the same
   * window.
   *
   * @param windowEndMillis exclusive, bounded as in {@link ExtendWindow}
   */
  record ClaimWorker(WorkerClass workerClass, long windowEndMillis, @Nullable WorkerRange workers)
      implements WindowCommand {

    @Override
    public int featureLevel() {
      return WorkerRange.featureLevel(workers, 1);
    }
  }

  /**
   * Releases a worker number. The proposer must stop using it first.
   *
   * @param usedUntilMillis exclusive: the owner used no timestamp at or after this time
   */
  record ReleaseWorker(WorkerKey worker, long usedUntilMillis, @Nullable WorkerRange workers)
      implements WindowCommand {

    @Override
    public int featureLevel() {
      return WorkerRange.featureLevel(workers, 1);
    }
  }
}
