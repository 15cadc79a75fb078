package io.tidemark.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;

/** Makes a {@code monotonic} sequence busy on one node. */
final class BusyCounter {

  private static final int CALLERS = 32;
  private static final int HELD_MIN = 50;

  private BusyCounter() {}

  /** Returns once the requests have stopped, and the leader holds many of its numbers. */
  static void make(RealNode node, String namespace) {
    do {
      requestUntilHeld(node, namespace);
    } while (!isHeld(node, namespace));
  }

  private static void requestUntilHeld(RealNode node, String namespace) {
    byte[] request = Connection.request("POST", "/generate?namespace=" + namespace, Map.of(), null);
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CALLERS; i++) {
        callers.execute(() -> {
          try (Connection connection = Connection.open(node.httpPort())) {
            while (!done.get()) {
              connection.send(request);
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
      }
      try {
        node.await(RealCluster.PATIENCE, "reserving ahead", () -> isHeld(node, namespace));
      } finally {
        done.set(true);
      }
    }
  }

  private static boolean isHeld(RealNode node, String namespace) {
    JsonNode counter = node.get("/v1/namespaces/" + namespace + "/counter").json();
    return counter.path("high_water_mark").asLong(0) > counter.path("next").asLong(0) + HELD_MIN;
  }
}
