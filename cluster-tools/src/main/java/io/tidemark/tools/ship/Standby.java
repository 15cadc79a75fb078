package io.tidemark.tools.ship;

import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.event.EventFeed;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Waits while another shipper writes to the same target, because two would interrupt each other.
 */
final class Standby {

  private final ClientOptions client;
  private final long silenceMillisMax;

  /**
   * Creates a standby.
   *
   * @param silenceMillisMax how long an event may stay unshipped before the other shipper is
   *     considered dead
   */
  Standby(ClientOptions client, long silenceMillisMax) {
    this.client = client;
    this.silenceMillisMax = silenceMillisMax;
  }

  /** Returns once there are pending events and the cursor has stopped advancing. */
  void awaitTakeover(Target target, ShippingProgress progress)
      throws IOException, InterruptedException {
    String before = target.seen();
    while (true) {
      EventFeed feed = new EventFeed(client, before);
      boolean pending = !feed.nextLines(true).lines().isEmpty();
      if (pending) {
        TimeUnit.MILLISECONDS.sleep(silenceMillisMax);
        String now = target.seen();
        if (now.equals(before)) {
          return;
        }
        before = now;
      }
      progress.stepped();
      if (feed.isAtEnd()
          && (!pending || EventFeed.numberOf(before) >= EventFeed.numberOf(feed.last()))) {
        progress.caughtUp();
      }
    }
  }
}
