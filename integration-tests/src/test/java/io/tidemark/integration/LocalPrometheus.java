package io.tidemark.integration;

import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/** A real Prometheus that scrapes a cluster, and evaluates the shipped alert rules. */
final class LocalPrometheus implements AutoCloseable {

  private static final Path RULES = Path.of("../docker/prometheus/alerts.yaml");

  private final int port = FreePorts.row(1);
  private final Process process;

  /** Starts it, and waits until it has scraped every node. Fails if it isn't installed. */
  LocalPrometheus(RealCluster cluster) throws IOException {
    Path directory = Files.createDirectory(cluster.directory().resolve("prometheus"));
    String targets =
        cluster.nodes().stream()
            .map(node ->
                "{targets: ['127.0.0.1:%d'], labels: {node: %s}}"
                    .formatted(node.httpPort(), node.name()))
            .collect(Collectors.joining(", "));
    Files.writeString(
        directory.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 5s, scrape_timeout: 3s, evaluation_interval: 5s}
        rule_files: ['%s']
        scrape_configs: [{job_name: tidemark, static_configs: [%s]}]
        """
            .formatted(RULES.toRealPath(), targets));
    process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:" + port)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    try {
      Awaitility.await("a scrape of every node")
          .atMost(RealCluster.PATIENCE)
          .ignoreExceptions()
          .until(() -> query("up == 1").size() == cluster.nodes().size());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Returns the labels and the value of each series in the result. */
  List<String> query(String expression) throws IOException {
    JsonNode result =
        get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
            .path("result");
    return result
        .valueStream()
        .map(series -> series.path("metric") + " " + series.path("value").path(1))
        .toList();
  }

  /** Returns the errors of the rules whose latest evaluation failed. */
  List<String> ruleErrors() throws IOException {
    return get("/api/v1/rules").findValuesAsString("lastError");
  }

  private JsonNode get(String path) throws IOException {
    try (Connection connection = Connection.open(port)) {
      Answer answer = connection.send(Connection.request("GET", path, Map.of(), null));
      if (!answer.ok()) {
        throw new IOException("Prometheus responded with " + answer);
      }
      return answer.json().path("data");
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
