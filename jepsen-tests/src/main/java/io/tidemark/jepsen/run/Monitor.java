package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Observations;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records what a monitoring system would see: whether each node serves, whether it claims to be
 * ready, and the findings. {@link Observations} reads the records.
 *
 * <p>Probes start at a fixed rate, each on its own virtual thread, so one that hangs can't hide a
 * recovery. Findings cost a request to every member, so they are normally read only in an outage.
 */
final class Monitor {
  private static final Duration EVERY = Duration.ofSeconds(2);
  private static final Duration DETAILED_PROBE_EVERY = Duration.ofMillis(500);
  private static final Duration OUTAGE = Duration.ofSeconds(8);
  private static final String GENERATE = "/generate";

  private final History history;
  private final boolean detailed;
  private final BooleanSupplier running;

  /** When the latest probe that each node served completely was sent. */
  private final Map<String, Long> servedNanos = new ConcurrentHashMap<>();

  /**
   * Creates a monitor.
   *
   * @param detailed whether to probe more often and with refs, and always to read the findings and
   *     the leader
   */
  Monitor(History history, boolean detailed, BooleanSupplier running) {
    this.history = history;
    this.detailed = detailed;
    this.running = running;
  }

  /** Probes a node until the run ends. */
  void probe(Node node) {
    servedNanos.put(node.name(), history.now());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      repeat(detailed ? DETAILED_PROBE_EVERY : EVERY, () -> threads.execute(() -> probeOnce(node)));
    }
  }

  /** Reads a voter's view of the cluster until the run ends. */
  void watch(Node node) {
    readLeader(node);
    repeat(
        EVERY,
        () -> {
          if (detailed) {
            readLeader(node);
          }
          long since = history.now() - OUTAGE.toNanos();
          if (detailed || servedNanos.values().stream().anyMatch(served -> served < since)) {
            readFindings(node);
          }
        });
    readLeader(node);
  }

  /** Requests a node's liveness and metrics until the run ends. */
  void scrape(Node node) {
    repeat(
        EVERY,
        () -> {
          long sent = history.now();
          ObjectNode value =
              object()
                  .put("liveness", node.client().get("/health/liveness").status())
                  .put("metrics", node.client().get("/metrics").status());
          add(Observations.SCRAPE, node, value.put("millis", millisSince(sent)));
        });
  }

  private void repeat(Duration pause, Runnable step) {
    do {
      step.run();
    } while (!Db.await(pause, () -> !running.getAsBoolean()));
  }

  private void probeOnce(Node node) {
    long sent = history.now();
    NodeClient client = node.client();
    CompletableFuture<Boolean> ready =
        CompletableFuture.supplyAsync(client::isReady, Thread::startVirtualThread);
    CompletableFuture<CallResult> plain =
        CompletableFuture.supplyAsync(
            () -> client.post(GENERATE, "{}"), Thread::startVirtualThread);
    ObjectNode request = object().put("namespace", Node.PROBE);
    if (detailed) {
      request.put("ref", node.name() + "-" + sent);
    }
    CallResult durable = client.post(GENERATE, request.toString());
    ObjectNode value =
        object()
            .put("durable_millis", millisSince(sent))
            .put("durable", durable.status())
            .put("plain", plain.join().status())
            .put("ready", ready.join());
    if (durable.isOk() && plain.join().isOk()) {
      servedNanos.merge(node.name(), sent, Math::max);
    }
    add(Observations.PROBE, node, value.put("millis", millisSince(sent)));
  }

  private void readFindings(Node node) {
    long sent = history.now();
    CallResult result = node.client().get("/v1/cluster/findings");
    // A ready node must respond, so its error counts as a report without findings.
    if (result.isOk() || node.isReady()) {
      ObjectNode value = object().put("millis", millisSince(sent)).put("status", result.status());
      for (JsonNode finding : result.body().path("findings")) {
        if (!finding.path("severity").asString().equals("ok")) {
          value
              .withArray("findings")
              .add(((ObjectNode) finding).retain("check", "node", "message"));
        }
      }
      add(Observations.FINDINGS, node, value);
    }
  }

  private void readLeader(Node node) {
    if (node.client().get("/v1/cluster?consistency=local").body() instanceof ObjectNode cluster
        && cluster.hasNonNull("leader")) {
      add(Observations.LEADER, node, cluster.retain("leader", "term"));
    }
  }

  private long millisSince(long nanos) {
    return (history.now() - nanos) / 1_000_000;
  }

  private void add(String f, Node node, ObjectNode value) {
    history.add(Operation.NEMESIS, Operation.Type.INFO, f, node.name(), value);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
