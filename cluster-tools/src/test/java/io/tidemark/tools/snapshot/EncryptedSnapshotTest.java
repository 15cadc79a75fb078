package io.tidemark.tools.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.core.ReplicatedState;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.Modes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves from a node that sends a real snapshot. */
final class EncryptedSnapshotTest {

  private static final String CLUSTER = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

  @TempDir private Path directory;
  private HttpServer node;
  private volatile int missingBytes;
  private Path key;
  private Path backup;

  @BeforeEach
  void start() throws IOException {
    MemoryStore store = new MemoryStore();
    store.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER));
    Path plain = directory.resolve("plain");
    store.read(view -> SnapshotFile.write(view, plain));
    byte[] bytes = Files.readAllBytes(plain);
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/v1/cluster/snapshot",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes, 0, bytes.length - missingBytes);
            exchange.getResponseBody().flush();
          }
        });
    node.start();
    key = Files.writeString(directory.resolve("backup.key"), "0f".repeat(32));
    backup = directory.resolve("backup");
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private CommandRun save(Path to) {
    return CommandRun.run(
        "snapshot",
        "save",
        backup.toString(),
        "--encrypt-to",
        to.toString(),
        "--endpoints",
        "http://127.0.0.1:" + node.getAddress().getPort());
  }

  @Test
  void aDownloadThatBreaksOffLeavesNoFile() {
    missingBytes = 1;
    CommandRun saved = save(key);

    assertEquals(1, saved.exit(), saved::toString);
    assertTrue(saved.err().contains("nothing was saved"), saved::toString);
    assertEquals(Set.of("plain", "backup.key"), Set.of(directory.toFile().list()));
  }

  @Test
  void aBackupIsReadableWithItsKeyOnly() throws IOException {
    CommandRun saved = save(key);
    assertEquals(0, saved.exit(), saved::toString);
    Modes.assertPrivate(backup);
    assertFalse(
        new String(Files.readAllBytes(backup), StandardCharsets.ISO_8859_1).contains(CLUSTER));

    CommandRun keyless = CommandRun.run("snapshot", "status", backup.toString());
    assertEquals(1, keyless.exit());
    assertTrue(keyless.err().contains("give --decrypt-with"), keyless.err());

    Path other = Files.writeString(directory.resolve("other.key"), "1f".repeat(32));
    CommandRun wrong =
        CommandRun.run("snapshot", "status", backup.toString(), "--decrypt-with", other.toString());
    assertEquals(1, wrong.exit());
    assertTrue(wrong.err().contains("is encrypted with key"), wrong.err());

    CommandRun right =
        CommandRun.run("snapshot", "status", backup.toString(), "--decrypt-with", key.toString());
    assertEquals(0, right.exit(), right::toString);
    assertTrue(right.out().contains(CLUSTER), right.out());
  }

  @Test
  void withoutAKeyNothingIsSaved() {
    CommandRun refused = save(directory.resolve("missing"));
    assertEquals(2, refused.exit());
    assertTrue(refused.err().contains("missing can't be read"), refused.err());
    assertFalse(Files.exists(backup));
  }
}
