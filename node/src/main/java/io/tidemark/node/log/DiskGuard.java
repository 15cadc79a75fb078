package io.tidemark.node.log;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import org.jspecify.annotations.Nullable;

/** Stops the history from growing while disk space is low. Thread-safe; never blocks. */
@FunctionalInterface
public interface DiskGuard {

  /** Returns why a request that adds history must not be proposed, or null if it may be. */
  @Nullable Problem refusal();

  /** Throws the {@link #refusal}, if there is one. */
  default void requireRoom() {
    Problem full = refusal();
    if (full != null) {
      throw new ProblemException(full);
    }
  }
}
