package io.tidemark.integration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.TidemarkClient;
import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code tidemark demo --nodes 1}, and the ways in which it ends. */
@Tag("slow")
final class SingleNodeDemoIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** With a second command, the shell stays the demo's parent. */
  private static final String SCRIPT =
      "\"$0\" demo --nodes 1 --http-port 0 --redis-port 0 --apply \"$1\" -o json; exit $?";

  @TempDir private Path directory;
  @TempDir private Path home;

  @Test
  void itLeavesNothingBehindHoweverItEnds() throws IOException {
    Path good = definitions("good.yaml", "sequence");
    try (RealProcess killed = demo("killed", good);
        RealProcess orphaned = demo("orphaned", good)) {
      JsonNode first = addresses(killed);
      JsonNode second = addresses(orphaned);
      ProcessHandle survivor = ProcessHandle.of(second.get("pid").asLong()).orElseThrow();
      try {
        ProcessHandle.of(first.get("pid").asLong()).orElseThrow().destroyForcibly();
        assertEquals(137, killed.exitCode());
        assertTrue(Files.exists(dataDir(first)));

        try (RealProcess refused = demo("refused", definitions("bad.yaml", "sequins"))) {
          assertEquals(1, refused.exitCode(), refused::output);
          assertTrue(refused.output().contains("bad.yaml:4: "), refused::output);
        }
        assertFalse(Files.exists(dataDir(first)));
        assertTrue(Files.exists(dataDir(second)));
        try (TidemarkClient client = TidemarkClient.of(second.get("http").asString())) {
          assertEquals("1", client.generate("orders"));
        }

        orphaned.kill();

        await().atMost(PATIENCE).until(() -> isEmpty(home));
      } finally {
        survivor.destroyForcibly();
      }
    }
  }

  private Path definitions(String name, String kind) throws IOException {
    return Files.writeString(
        directory.resolve(name),
        "tenants:\n  default:\n    namespaces:\n      orders: {kind: %s}\n".formatted(kind));
  }

  private RealProcess demo(String name, Path definitions) {
    String all = home.toString();
    return RealProcess.start(
        Path.of("/bin/sh"),
        directory.resolve(name + ".log"),
        Map.of(
            "HOME",
            all,
            "TMPDIR",
            all,
            "XDG_STATE_HOME",
            all,
            "TIDEMARK_JAVA_OPTS",
            "-XX:TieredStopAtLevel=1"),
        List.of("-c", SCRIPT, RealProcess.launcher().toString(), definitions.toString()));
  }

  private static JsonNode addresses(RealProcess demo) {
    await().atMost(PATIENCE).until(() -> demo.output().contains("}\n") || !demo.isAlive());
    List<String> lines = demo.output().lines().filter(line -> line.startsWith("{")).toList();
    assertEquals(1, lines.size(), demo::output);
    return ApiJson.MAPPER.readTree(lines.getFirst());
  }

  private static Path dataDir(JsonNode addresses) {
    return Path.of(addresses.get("data_dir").asString());
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isEmpty();
    }
  }
}
