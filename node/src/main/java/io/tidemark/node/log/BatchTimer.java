package io.tidemark.node.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Limits how long a {@link Proposer}'s batch waits for more commands. */
@FunctionalInterface
public interface BatchTimer {

  /** Uses the system's clock, and runs each task on a virtual thread. */
  BatchTimer SYSTEM =
      (millis, sent, task) -> {
        var _ =
            sent.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .thenAccept(inTime -> {
                  if (!inTime) {
                    Thread.startVirtualThread(task);
                  }
                });
      };

  /** Lets no batch wait. */
  BatchTimer IMMEDIATE = (_, _, task) -> task.run();

  /**
   * Runs the task after a delay.
   *
   * @param sent becomes true when the batch is sent, after which the task need not run
   */
  void schedule(long millis, CompletableFuture<Boolean> sent, Runnable task);
}
