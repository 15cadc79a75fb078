package io.tidemark.node.issue.support;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.log.counter.CounterReason;

/**
 * Port: the metrics of generators. Implementations must be thread-safe and fast, because they are
 * on the hot path.
 */
public interface IssuingMetrics {

  /** Records issued IDs. */
  void issued(Kind kind, int count);

  /**
   * Records a reservation of a range, window or worker number.
   *
   * @param granted whether it was committed
   */
  void replenished(Kind kind, long nanos, boolean granted);

  /** Records requests that an ordered counter has served. */
  void counterServed(CounterReason reason, int requests);

  /** Records values of a sequence that will never be issued. */
  void skipped(SkipCause cause, long values);

  /** Records that a range or window was rejected because of this node's clock. */
  void clockRefused(Kind kind);

  /** Records that a request had to wait for a reservation. */
  void waited(Kind kind, long nanos);

  /**
   * Records that a request had to wait although its IDs are normally reserved in advance. Those of
   * a quiet or {@code monotonic} sequence are not.
   */
  void missedBuffer(Kind kind);

  /** Records the duration of a request that needed a log entry of its own. */
  default void committed(Kind kind, long nanos, boolean replayed) {}
}
