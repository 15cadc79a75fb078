package io.tidemark.tools.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The sample shop's customers: a few requests a second, in waves, spread over the nodes. */
final class ShopLoad {

  private static final Duration TICK = Duration.ofMillis(250);
  private static final int TICKS_PER_WAVE = 360;
  private static final int TICKS_PER_ORDER = 20;
  private static final int TICKS_PER_GIFT_CARD = 120;

  private final Checkout checkout;
  private final RandomGenerator random;

  ShopLoad(Checkout checkout, RandomGenerator random) {
    this.checkout = checkout;
    this.random = random;
  }

  /** Runs until the thread is interrupted. */
  void run() throws InterruptedException {
    for (long tick = 0; ; tick++) {
      Thread.sleep(TICK);
      try {
        visit(tick);
      } catch (IOException _) {
        // The demo invites people to kill nodes and change rules. The customers come back later.
      }
    }
  }

  private void visit(long tick) throws IOException {
    DemoApi node = checkout.api().rotated(random.nextInt(checkout.api().endpoints().size()));
    double wave = 1.5 + Math.sin(2 * Math.PI * tick / TICKS_PER_WAVE);
    node.post(
        "/generate",
        Map.of("namespace", "page-views", "count", (int) (wave * random.nextInt(30, 50))));
    node.post("/generate", Map.of("namespace", random.nextInt(4) == 0 ? "customers" : "payments"));
    if (tick % TICKS_PER_ORDER == 0) {
      order(node.post("/generate", Map.of("namespace", "orders")).path("id").asLong());
    }
    if (tick % TICKS_PER_GIFT_CARD == 0) {
      node.post("/generate", Map.of("namespace", "gift-cards"));
    }
  }

  private void order(long order) throws IOException {
    int outcome = random.nextInt(10);
    if (outcome < 3) {
      checkout.receipt(order);
    } else if (outcome < 5) {
      checkout.invoice(order);
    } else {
      checkout.open(order, "commit", "2m", "payment", "stock");
      if (outcome < 8) {
        checkout.commit(order);
      } else if (outcome == 8) {
        checkout.abort(order, "Card declined");
      } // Otherwise the customer leaves, and the transaction expires.
    }
  }
}
