package io.tidemark.tools.demo;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.output.Columns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The demo's output: the cluster overview on standard output, progress on standard error. */
final class DemoScreen {
  private static final int LOG_LINES_MAX = 10;
  private static final int LOG_BYTES_MAX = 8 << 10;
  private static final int HTTP_PORT_DEFAULT = 8080;

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;

  DemoScreen(PrintWriter out, PrintWriter err, boolean json) {
    this.out = out;
    this.err = err;
    this.json = json;
  }

  void say(String line) {
    err.println("tidemark demo: " + line);
    err.flush();
  }

  void showCluster(List<DemoNode> nodes, Map<DemoNode, Long> pids, DemoSetup setup) {
    List<List<String>> rows = new ArrayList<>();
    for (DemoNode node : nodes) {
      rows.add(
          List.of(
              node.name(),
              "http://" + node.http(),
              node.raft(),
              String.valueOf(pids.get(node)),
              node.log().toString()));
    }
    out.println();
    out.print(Columns.aligned(List.of("NODE", "HTTP", "RAFT", "PID", "LOG"), rows));
    showUse(nodes, setup);
    out.println("  kill -9 one of the PIDs above, and go on with the others");
    out.println();
    out.println("Ctrl-C stops all nodes.");
    out.flush();
  }

  /** Shows the node that runs in this process. */
  void showNode(DemoNode node, Path directory, DemoSetup setup) {
    if (json) {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("http", "http://" + node.http());
      if (node.redis() != null) {
        line.put("redis", "redis://" + node.redis());
      }
      line.put("raft", node.raft());
      if (setup.rootKey() != null) {
        line.put("root_key", setup.rootKey());
      }
      line.put("data_dir", directory.toString());
      line.put("pid", ProcessHandle.current().pid());
      out.println(ApiJson.MAPPER.writeValueAsString(line));
    } else {
      out.println("One node serves at http://" + node.http());
      showUse(List.of(node), setup);
      out.println();
      out.println("Ctrl-C stops it.");
    }
    out.flush();
  }

  private void showUse(List<DemoNode> nodes, DemoSetup setup) {
    out.println();
    out.printf("Console:       http://%s/console%n", nodes.getFirst().http());
    out.printf("API reference: http://%s/docs%n", nodes.getFirst().http());
    if (nodes.getFirst().redis() != null) {
      out.println(
          "Redis:         "
              + nodes.stream().map(DemoNode::redis).collect(Collectors.joining(", ")));
    }
    if (setup.rootKey() != null) {
      out.println("Root key:      " + setup.rootKey());
    }
    out.println();
    out.println("Try:");
    String curl = "curl ";
    if (setup.isEnforced()) {
      out.println(
          "  export TIDEMARK_API_KEY=" + Objects.requireNonNullElse(setup.rootKey(), "YOUR_KEY"));
      curl += "-H \"X-API-Key: $TIDEMARK_API_KEY\" ";
    }
    for (String example : examples(nodes, setup.hasSampleData())) {
      out.println("  " + example.replace("curl ", curl));
    }
  }

  private static List<String> examples(List<DemoNode> nodes, boolean sampleData) {
    String first = "http://" + nodes.get(0).http();
    String second = "http://" + nodes.get(1 % nodes.size()).http();
    String third = "http://" + nodes.get(2 % nodes.size()).http();
    String endpoints =
        nodes.get(0).httpPort() == HTTP_PORT_DEFAULT
            ? ""
            : " --endpoints " + nodes.stream().map(DemoNode::http).collect(Collectors.joining(","));
    return List.of(
        "curl -X POST %s/generate".formatted(first),
        "curl -X POST %s/generate -d '{\"format\":\"ulid\",\"count\":5}'".formatted(second),
        sampleData
            ? "curl %s/v1/namespaces/invoices/gaps".formatted(third)
            : "curl -X PUT %s/v1/namespaces/orders -d '{\"kind\":\"sequence\"}'".formatted(third),
        "curl -X POST %s/generate -d '{\"namespace\":\"orders\"}'".formatted(first),
        "curl %s/v1/cluster".formatted(second),
        "./tidemark cluster status" + endpoints);
  }

  /** Reports a node's unexpected exit. */
  void showEnded(DemoNode node, int exitCode) {
    say(
        "%s ended with exit code %d; the last lines of %s:"
            .formatted(node.name(), exitCode, node.log()));
    for (String line : lastLines(node.log())) {
      err.println("  | " + line);
    }
  }

  private static List<String> lastLines(Path log) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      long start = Math.max(0, file.length() - LOG_BYTES_MAX);
      byte[] end = new byte[Math.toIntExact(file.length() - start)];
      file.seek(start);
      file.readFully(end);
      List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
      return lines.subList(Math.max(0, lines.size() - LOG_LINES_MAX), lines.size());
    } catch (IOException e) {
      return List.of("(can't be read: %s)".formatted(e.getMessage()));
    }
  }
}
