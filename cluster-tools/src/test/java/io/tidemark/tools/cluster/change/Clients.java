package io.tidemark.tools.cluster.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Requests invoice numbers and plain IDs throughout a situation, and remembers the responses. */
final class Clients implements AutoCloseable {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final long PAUSE_MILLIS = 700;

  private final LocalCluster cluster;
  private final Map<String, String> invoiceByRef = new ConcurrentHashMap<>();
  private final List<String> orders = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
  private int turn;

  Clients(LocalCluster cluster) {
    this.cluster = cluster;
    put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    put("orders", "{\"kind\":\"sequence\"}");
    load.scheduleWithFixedDelay(this::askNextNode, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void put(String namespace, String rule) {
    Machine first = cluster.awaitLeader();
    var _ = cluster.find(namespace, () -> send(first, "PUT", "/v1/namespaces/" + namespace, rule));
  }

  private void askNextNode() {
    List<Machine> running = cluster.running();
    if (!running.isEmpty()) {
      var _ = isServedBy(running.get(turn++ % running.size()));
    }
  }

  /** Returns whether a node issues an ID, and commits a new invoice. */
  boolean isServedBy(Machine machine) {
    String ref = UUID.randomUUID().toString();
    Optional<String> invoice = invoice(machine, ref);
    invoice.ifPresent(number -> invoiceByRef.put(ref, number));
    return invoice
        .flatMap(_ -> generate(machine, "{\"namespace\":\"orders\"}"))
        .map(orders::add)
        .isPresent();
  }

  /** Checks that every invoice still has its number, and that no ID was issued twice. */
  void verify(Machine machine) {
    close();
    invoiceByRef.forEach((ref, number) ->
        assertEquals(
            number,
            cluster.find("a known invoice", () -> invoice(machine, ref)),
            "an acknowledged invoice"));
    assertDistinct(List.copyOf(invoiceByRef.values()));
    assertDistinct(orders);
  }

  private static void assertDistinct(List<String> ids) {
    assertEquals(ids.stream().distinct().toList(), ids, "an ID was repeated");
  }

  private static Optional<String> invoice(Machine machine, String ref) {
    return generate(machine, "{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(ref));
  }

  private static Optional<String> generate(Machine machine, String body) {
    return send(machine, "POST", "/generate", body).map(json -> json.required("id").asString());
  }

  /** Returns the response to a request that succeeded. */
  private static Optional<JsonNode> send(Machine machine, String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(machine.url() + path))
            .timeout(Duration.ofSeconds(5))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      return response.statusCode() / 100 == 2
          ? Optional.of(ApiJson.MAPPER.readTree(response.body()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    load.close();
  }
}
