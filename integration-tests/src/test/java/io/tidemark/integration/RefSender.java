package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/**
 * Numbers one invoice after the other in an unused gapless sequence, on the nodes in turn. Like a
 * client, it tries the next node after a 503 or a broken connection.
 */
final class RefSender implements AutoCloseable {
  private static final long PAUSE_MILLIS = 50;

  private final List<RealNode> nodes;
  private final Map<String, String> headers;
  private final String refPrefix;
  private final Latencies latencies = new Latencies();
  private final List<RealNode> failedFirstAttempts = new ArrayList<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> sending;

  RefSender(List<RealNode> nodes, Map<String, String> headers, String refPrefix) {
    this.nodes = nodes;
    this.headers = headers;
    this.refPrefix = refPrefix;
    this.sending =
        thread.scheduleWithFixedDelay(this::send, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void send() {
    int number = latencies.count() + 1;
    long begun = System.nanoTime();
    AtomicInteger attempts = new AtomicInteger();
    Awaitility.await("invoice " + number)
        .atMost(Duration.ofMillis(Connection.READ_MILLIS_MAX))
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .until(() -> isServed(number, attempts.getAndIncrement()));
    latencies.add(System.nanoTime() - begun);
  }

  private boolean isServed(int number, int attempt) {
    RealNode node = nodes.get((number + attempt) % nodes.size());
    String body = "{\"namespace\":\"invoices\",\"ref\":\"%s%d\"}".formatted(refPrefix, number);
    try {
      Answer answer = node.tryCall("POST", "/generate", headers, body);
      if (answer.status() != 503) {
        assertEquals(number, DocumentHistory.ok(answer).required("id").asInt());
        return true;
      }
    } catch (IOException e) {
      // Counts like a 503.
    }
    if (attempt == 0) {
      failedFirstAttempts.add(node);
    }
    return false;
  }

  /** Prints the figures, and fails if a request did. */
  void stopAndCheck(RealNode killed) {
    close();
    Measured.print("requests", latencies.count());
    Measured.print("median_request_millis", latencies.millisAt(0.5));
    Measured.print("slowest_request_millis", latencies.millisAt(1));
    Measured.print(
        "failed_first_attempts_on_survivors",
        (double) failedFirstAttempts.stream().filter(node -> node != killed).count());
    if (sending.state() == Future.State.FAILED) {
      throw new AssertionError("a request failed", sending.exceptionNow());
    }
    assertTrue(latencies.count() > 0);
  }

  @Override
  public void close() {
    thread.close();
  }
}
