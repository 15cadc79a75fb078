package io.tidemark.node.log;

import io.tidemark.node.service.request.Problem;
import org.jspecify.annotations.Nullable;

/** Stops the history from growing while disk space is low. Thread-safe; never blocks. */
@FunctionalInterface
public interface DiskGuard {

  /** Returns why a request that adds history must not be proposed, or null if it may be. */
  @Nullable Problem refusal();
}
