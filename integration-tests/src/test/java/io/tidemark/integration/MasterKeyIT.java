package io.tidemark.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.crypto.MasterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An encrypted node starts only with its master key, and a refused start changes nothing. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class MasterKeyIT {
  private static final int SNAPSHOT_DAMAGED = 72;
  private static final int KEY_MISSING = 77;
  private static final String COMMAND = "--encryption-key-command";
  private static final String TOKEN = "token-of-the-key-store";

  @AutoClose private final RealCluster cluster = RealCluster.of(1);

  private final RealNode node = cluster.node(0);
  private final MasterKey key = MasterKey.generate();

  @Test
  void onlyTheRightKeyStartsAnEncryptedNode() throws IOException {
    Path script =
        Files.writeString(cluster.directory().resolve("key.sh"), "set -x\necho " + key.reveal());
    String command = "sh '%s' %s".formatted(script, TOKEN);
    start(COMMAND, command);
    cluster.awaitAllReady();
    cluster.put("invoices", "{\"kind\":\"sequence\"}");
    node.kill();

    assertRefused(key.id() + ", but no key was given");
    assertRefused("did not finish within 10 s", COMMAND, command + "; sleep 600");

    start(COMMAND, command);
    cluster.awaitAllReady();
    assertTrue(node.get("/v1/namespaces/invoices").ok());
    assertTrue(node.call("POST", "/v1/cluster/members/n1/snapshot", Map.of(), null).ok());
    node.kill();

    MasterKey wrong = MasterKey.generate();
    Path file = Files.writeString(cluster.directory().resolve("wrong.key"), wrong.reveal());
    assertRefused("the keys given are " + wrong.id(), "--encryption-key-file", file.toString());

    replaceInSnapshots(bytesOf(key.id()), bytesOf(wrong.id()));
    start(COMMAND, command);
    assertEquals(SNAPSHOT_DAMAGED, node.process().exitCode(), node::logText);
    for (String absent : List.of(key.reveal(), TOKEN, "is not encrypted")) {
      assertFalse(node.logText().contains(absent), absent);
    }
  }

  @Test
  void aKeyThatAClearClusterDoesNotUseGetsAWarning() {
    start();
    cluster.awaitAllReady();
    node.kill();

    start(COMMAND, "echo " + key.reveal());

    node.await(
        RealCluster.PATIENCE, "warning", () -> node.logText().contains("data is not encrypted"));
  }

  private void start(String... flags) {
    node.flags().clear();
    node.flags().addAll(List.of(flags));
    cluster.startAll();
  }

  private void assertRefused(String cause, String... flags) {
    SortedMap<String, String> before = StartRefusalIT.contents(node.dataDir());
    start(flags);
    assertEquals(KEY_MISSING, node.process().exitCode(), node::logText);
    assertTrue(node.logText().contains(cause), node::logText);
    assertEquals(before, StartRefusalIT.contents(node.dataDir()));
  }

  private static String bytesOf(String hex) {
    return new String(HexFormat.of().parseHex(hex), ISO_8859_1);
  }

  private void replaceInSnapshots(String text, String replacement) throws IOException {
    try (Stream<Path> files = Files.list(node.dataDir().resolve("replica/snapshots"))) {
      for (Path file : files.toList()) {
        Files.writeString(
            file, Files.readString(file, ISO_8859_1).replace(text, replacement), ISO_8859_1);
      }
    }
  }
}
