package io.tidemark.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Observes a client's calls, for example for metrics. */
@FunctionalInterface
public interface CallListener {

  /**
   * Reports a call, once for all its retries. It runs on any thread, perhaps after the caller has
   * its result, and must not block. An exception from it is ignored.
   *
   * @param operation one of a few methods and routes, such as {@code PUT /v1/leases/{name}}
   * @param failure null after a success; usually a {@link TidemarkException}
   */
  void ended(String operation, Duration duration, @Nullable Throwable failure);
}
