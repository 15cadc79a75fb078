package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.integration.Guide.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows the year-end guide across midnight, with the {@code late} that it recommends. The node's
 * clock is set as the page's comments say. {@link GuidesIT} rehearses it on another day.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class YearEndIT {
  private static final Path PAGE = Path.of("..", "docs", "guides", "year-end.md");
  private static final Pattern SECTION =
      Pattern.compile("(?s)<!-- clock: (\\S+) -->(.*?)(?=<!-- clock: |\\z)");

  @AutoClose private final RealCluster cluster = RealCluster.of(1);
  private final FakeClocks clocks = FakeClocks.of(cluster);
  private final RealNode node = cluster.node(0);

  @Test
  void theGuideWorksAcrossMidnight() throws IOException {
    String address = "127.0.0.1:" + node.httpPort();
    String page =
        Files.readString(PAGE).replace("localhost:8080", address).replace("late=400d", "late=31d");
    var sections = SECTION.matcher(page).results().toList();
    clocks.startClusterAt(Instant.parse(sections.getFirst().group(1)));
    Answer limit =
        cluster.node(0).call("PATCH", "/v1/cluster/time", Map.of(), "{\"step_limit\":\"60d\"}");
    assertEquals(200, limit.status(), limit::toString);
    Map<String, String> variables =
        Map.of(
            "LAUNCHER",
            RealProcess.launcher().toString(),
            "TIDEMARK_ENDPOINTS",
            "http://" + address);
    try (Terminal terminal = new Terminal(cluster.directory(), variables)) {
      terminal.run("tidemark() { \"$LAUNCHER\" \"$@\"; }; curl() { command curl -sS \"$@\"; }");
      String inNewYear = sections.getLast().group(1);
      terminal.run("date() { command date -d %s \"$@\"; }".formatted(inNewYear));
      for (var section : sections) {
        passUntil(Instant.parse(section.group(1)));
        for (Step step : Guide.parse(section.group(2)).steps()) {
          assertTrue(
              terminal.run(step.command()) == 0
                  && new StatedOutput(step.output()).findIn(terminal.output()).isPresent(),
              () -> step + " printed " + terminal.output());
        }
      }
    }
  }

  private void passUntil(Instant time) {
    if (replicatedTime().isBefore(time)) {
      clocks.set(node, Duration.between(Instant.now(), time));
      Awaitility.await(time.toString())
          .atMost(RealCluster.PATIENCE)
          .until(() -> !replicatedTime().isBefore(time));
    }
  }

  /** Opens a transaction, because an idle node advances replicated time only now and then. */
  private Instant replicatedTime() {
    Answer opened = node.call("PUT", "/v1/transactions/" + UUID.randomUUID(), Map.of(), "{}");
    return opened.ok() ? Instant.parse(opened.json().path("opened_at").asString()) : Instant.MIN;
  }
}
