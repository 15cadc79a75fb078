package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.integration.Guide.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the page on running Tidemark for tenants, with two clusters of one node. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class TenantsPageIT {
  private static final Path PAGE = Path.of("..", "docs", "operations", "tenants.md");
  private static final Pattern KEY = Pattern.compile("\\btmk_\\w{20,}");

  @AutoClose private final RealCluster cluster = RealCluster.of(1);
  @AutoClose private final RealCluster second = RealCluster.of(1);

  @Test
  void thePageWorksFromSignUpToErasure() throws IOException {
    List.of(cluster, second).forEach(RealCluster::startAll);
    List.of(cluster, second).forEach(RealCluster::awaitAllReady);
    String page = Files.readString(PAGE).replace("http://second.example.com:8080", urlOf(second));
    Map<String, String> variables =
        Map.of("LAUNCHER", RealProcess.launcher().toString(), "TIDEMARK_ENDPOINTS", urlOf(cluster));
    try (Terminal terminal = new Terminal(cluster.directory(), variables)) {
      terminal.run("tidemark() { \"$LAUNCHER\" \"$@\"; }");
      for (Step step : Guide.parse(page).steps()) {
        Matcher key = KEY.matcher(terminal.output());
        String command =
            key.find() ? step.command().replace("tmk_...", key.group()) : step.command();
        assertTrue(
            terminal.run(command) == 0
                && new StatedOutput(step.output()).findIn(terminal.output()).isPresent(),
            () -> step + " printed " + terminal.output());
      }
    }
    assertTrue(Files.readString(cluster.directory().resolve("invoices.csv")).contains("order-1"));
  }

  private static String urlOf(RealCluster of) {
    return "http://127.0.0.1:" + of.node(0).httpPort();
  }
}
