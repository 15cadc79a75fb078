package io.tidemark.tools.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.core.ReplicatedState;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.MemoryStore;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.Modes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
  private volatile @Nullable MasterKey master;
  private Path key;
  private Path backup;

  @BeforeEach
  void start() throws IOException {
    MemoryStore store = new MemoryStore();
    store.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER));
    Path plain = directory.resolve("plain");
    store.read(view -> SnapshotFile.write(view, plain));
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/v1/cluster/snapshot",
        exchange -> {
          try (exchange) {
            MasterKey current = master;
            byte[] bytes = Files.readAllBytes(plain);
            if (current != null && !"plaintext=true".equals(exchange.getRequestURI().getQuery())) {
              bytes = encrypt(bytes, current);
            }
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

  private byte[] encrypt(byte[] bytes, MasterKey with) throws IOException {
    ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
    try (OutputStream out = EncryptedBackup.to(BackupKey.of(with)).over(backup, encrypted)) {
      out.write(bytes);
    }
    return encrypted.toByteArray();
  }

  private CommandRun save(Path to) {
    return saveWith("--encrypt-to", to.toString());
  }

  private CommandRun saveWith(String... options) {
    String endpoint = "http://127.0.0.1:" + node.getAddress().getPort();
    return CommandRun.run(
        Stream.concat(
                Stream.of(
                    "snapshot", "save", backup.toString(), "--force", "--endpoints", endpoint),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private CommandRun status(String option, Path keys) {
    return CommandRun.run("snapshot", "status", backup.toString(), option, keys.toString());
  }

  @Test
  void aBackupUnderAMasterKeyIsSavedWithoutItAndReadWithIt() throws IOException {
    MasterKey current = MasterKey.generate();
    master = current;
    CommandRun saved = saveWith();
    assertEquals(0, saved.exit(), saved::toString);
    assertTrue(saved.out().contains("master key " + current.id()), saved::toString);

    for (CommandRun refused :
        List.of(
            CommandRun.run("snapshot", "status", backup.toString()),
            status("--encryption-key-file", key),
            saveWith("--encryption-key-file", key.toString()))) {
      assertEquals(77, refused.exit(), refused::toString);
      assertTrue(refused.err().contains("master key " + current.id()), refused::toString);
    }

    Files.writeString(key, "\n" + current.reveal(), StandardOpenOption.APPEND);
    for (CommandRun verified :
        List.of(
            status("--encryption-key-file", key),
            saveWith("--encryption-key-file", key.toString()))) {
      assertEquals(0, verified.exit(), verified::toString);
      assertTrue(verified.out().contains(CLUSTER), verified::toString);
    }
  }

  @Test
  void optionsReplaceTheMasterKeyWithAnotherKeyOrNone() throws IOException {
    master = MasterKey.generate();
    assertEquals(0, save(key).exit());
    assertEquals(0, status("--decrypt-with", key).exit());

    assertEquals(0, saveWith("--plaintext").exit());
    assertEquals(-1, Files.mismatch(directory.resolve("plain"), backup));

    assertEquals(2, saveWith("--plaintext", "--encrypt-to", key.toString()).exit());
  }

  @Test
  void aDownloadThatBreaksOffLeavesNoFile() {
    missingBytes = 1;
    CommandRun saved = save(key);

    assertEquals(1, saved.exit(), saved::toString);
    assertTrue(saved.err().contains("nothing was saved to " + directory), saved::toString);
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
