package io.tidemark.replica.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;

/**
 * Prevents a deadlock when a listener becomes a voter. {@code ServerState.updateConfiguration}
 * holds the server's monitor while it waits for the listener's timer thread to stop, and that
 * thread may be waiting for the monitor.
 */
final class ListenerPromotion {

  private ListenerPromotion() {}

  /**
   * Completes in advance the future that Ratis would wait for. Waiting is needless: the thread
   * checks under the monitor whether it was stopped, and then does nothing. Call this before each
   * request that may carry a configuration.
   */
  static void prepare(RaftServer.Division division) {
    if (!division.getInfo().isListener()) {
      return;
    }
    Object role = RatisInternals.read(RatisInternals.DIVISION_ROLE, division);
    Object timer =
        ((AtomicReference<?>) RatisInternals.read(RatisInternals.ROLE_TIMER, role)).get();
    if (timer != null) {
      ((CompletableFuture<?>) RatisInternals.read(RatisInternals.TIMER_STOPPED, timer))
          .complete(null);
    }
  }
}
