package io.tidemark.node.issue.window;

import io.tidemark.core.value.TimeWindow;

/**
 * A granted window that this process stamps in.
 *
 * @param worker the snowflake worker number that it belongs to; -1 for the process's own time line
 * @param window the times that may be stamped
 * @param expiryNanos when the holding expires, on the monotonic clock
 */
record WindowHolding(int worker, TimeWindow window, long expiryNanos) {

  boolean isExpired(long nowNanos) {
    return nowNanos - expiryNanos >= 0;
  }
}
