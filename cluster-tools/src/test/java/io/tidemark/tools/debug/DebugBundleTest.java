package io.tidemark.tools.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.Modes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class DebugBundleTest {
  private static final String CLUSTER =
      """
      {"self":"n1","members":[{"name":"n1","state":"up","http_address":"h:1"},
        {"name":"n2","state":"down","http_address":null}]}
      """;

  @TempDir private Path directory;

  static Map<String, String> read(Path file) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.put(entry.getName(), new String(tar.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return entries;
  }

  @Test
  void refusedFilesAreReported() throws IOException {
    String file = directory.resolve("bundle.tar.gz").toString();
    try (FakeNode node = FakeNode.answering(401, "{}").first(200, CLUSTER)) {
      CommandRun run = CommandRun.run("debug", "bundle", file, "--endpoints", node.url());
      assertEquals(0, run.exit(), run.err());
      assertTrue(run.err().contains("role operator"), run.err());
    }
  }

  @Test
  void theBundleHasEachNodesFilesAndListsUnreachableNodes() throws IOException {
    Path file = directory.resolve("bundle.tar.gz");
    try (FakeNode node = FakeNode.answering(200, CLUSTER)) {
      String endpoints = node.url() + "," + FakeNode.nobody();
      CommandRun run = CommandRun.run("debug", "bundle", file.toString(), "--endpoints", endpoints);
      assertEquals(0, run.exit(), run.err());
      assertTrue(run.out().contains("1 of 2 nodes"), run.out());
      assertTrue(run.err().contains("n2 is left out"), run.err());
    }
    Modes.assertPrivate(file);
    Map<String, String> entries = read(file);
    assertEquals(
        Set.of(
            "tidemark-debug/manifest.json",
            "tidemark-debug/n1/cluster.json",
            "tidemark-debug/n1/version.json",
            "tidemark-debug/n1/health.json",
            "tidemark-debug/n1/findings.json",
            "tidemark-debug/n1/archive.json",
            "tidemark-debug/n1/config.json",
            "tidemark-debug/n1/metrics.txt",
            "tidemark-debug/n1/threads.txt",
            "tidemark-debug/n1/log.txt"),
        entries.keySet());
    JsonNode nodes =
        new JsonMapper().readTree(entries.get("tidemark-debug/manifest.json")).path("nodes");
    assertEquals(9, nodes.path(0).path("files").size());
    assertEquals("n2", nodes.path(1).path("name").asString());
    assertFalse(nodes.path(1).path("reachable").asBoolean());
    assertFalse(nodes.path(1).path("trouble").asString().isEmpty());
  }

  @Test
  void anExistingFileIsNotOverwritten() throws IOException {
    Path file = Files.writeString(directory.resolve("precious"), "mine");
    try (FakeNode node = FakeNode.answering(200, CLUSTER)) {
      CommandRun run =
          CommandRun.run("debug", "bundle", file.toString(), "--endpoints", node.url());
      assertEquals(1, run.exit());
      assertTrue(run.err().contains("exists"), run.err());
    }
    assertEquals("mine", Files.readString(file));
  }

  @Test
  void withoutAnyNodeThereIsNoBundle() throws IOException {
    Path file = directory.resolve("none.tar.gz");
    String nobody = FakeNode.nobody();
    assertEquals(
        3, CommandRun.run("debug", "bundle", file.toString(), "--endpoints", nobody).exit());
    assertFalse(Files.exists(file));
  }
}
