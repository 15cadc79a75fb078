package io.tidemark.node.access;

import io.tidemark.node.service.request.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Port: reports whether this node's applied state is confirmed as current. A confirmation lasts for
 * a while after a linearizable read, and expires without a quorum. Thread-safe.
 */
public interface Freshness {

  /** Returns whether the state is confirmed. Never blocks. */
  boolean isLive();

  /**
   * Blocks until the state is confirmed, which it usually is already.
   *
   * @return null on success, or why it could not be confirmed
   */
  @Nullable Problem await();
}
