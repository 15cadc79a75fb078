package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.crypto.MasterKey;
import io.tidemark.tools.CommandRun;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores of an encrypted node leave no ref readable in any file. */
@Tag("slow")
final class EncryptedBackupIT {

  private static final String MARKER = "patient-zq7xk4-marker";

  @TempDir private Path files;

  @Test
  void backupsAndRestoredDirectoriesAreEncrypted() throws IOException {
    Path keys = Files.writeString(files.resolve("master.key"), MasterKey.generate().reveal());
    List<String> key = List.of("--encryption-key-file", keys.toString());
    Path saved = files.resolve("saved");
    Path scheduled = files.resolve("scheduled");
    try (RealCluster cluster = RealCluster.of(1)) {
      RealNode node = cluster.node(0);
      List<String> endpoint = List.of("--endpoints", "http://127.0.0.1:" + node.httpPort());
      node.flags().addAll(key);
      cluster.startAll();
      cluster.awaitAllReady();
      cluster.put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
      String invoice = invoice(node);

      snapshot(0, endpoint, "save", saved.toString());
      Path clear = cluster.directory().resolve("clear");
      snapshot(0, endpoint, "save", clear.toString(), "--plaintext");
      assertTrue(hasMarker(clear));
      assertTrue(node.get("/v1/events").toString().contains("\"format\":\"plaintext\""));
      node.kill();

      Path survivor = newest(node.dataDir().resolve("replica/snapshots"));
      snapshot(77, List.of(), "status", survivor.toString());
      restore(cluster, survivor, files.resolve("from-survivor"), key);
      node.wipe();
      restore(cluster, saved, node.dataDir(), key);

      node.flags()
          .addAll(List.of("--backup-dir", scheduled.toString(), "--backup-interval", "10s"));
      cluster.startAll();
      cluster.awaitAllReady();
      assertEquals(invoice, invoice(node));
      node.await(RealCluster.PATIENCE, "backed up", () -> node.logText().contains("saved backup"));
      node.kill();
      snapshot(77, List.of(), "status", newest(scheduled).toString());
      snapshot(0, key, "status", newest(scheduled).toString());
      assertNoMarker(node.dataDir());

      node.wipe();
      Files.move(files.resolve("from-survivor"), node.dataDir());
      cluster.startAll();
      cluster.awaitAllReady();
      assertEquals(invoice, invoice(node));
      node.kill();
      assertNoMarker(node.dataDir());
      assertNoMarker(files);
    }
  }

  private static String invoice(RealNode node) {
    Answer issued = node.generate("{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(MARKER));
    assertTrue(issued.ok(), issued::toString);
    return issued.json().findValue("id").asString();
  }

  private static void restore(RealCluster cluster, Path file, Path target, List<String> key)
      throws IOException {
    List<String> options = new ArrayList<>(key);
    options.addAll(List.of("--name", "n1", "--peers", cluster.peers(), "--raise-by", "100"));
    snapshot(
        0,
        options,
        "restore",
        file.toString(),
        "--data-dir",
        target.toString(),
        "--old-cluster-stopped");
    assertNoMarker(target);
  }

  private static void snapshot(int exitCode, List<String> options, String... arguments) {
    CommandRun run =
        CommandRun.run(
            Stream.of(List.of("snapshot"), List.of(arguments), options)
                .flatMap(List::stream)
                .toArray(String[]::new));
    assertEquals(exitCode, run.exit(), run::toString);
  }

  private static Path newest(Path directory) {
    return Arrays.stream(Objects.requireNonNull(directory.toFile().listFiles()))
        .filter(file -> file.getName().matches("snapshot\\.\\d+_\\d+|.*\\.snapshot"))
        .max(Comparator.comparingLong(File::lastModified))
        .orElseThrow()
        .toPath();
  }

  private static void assertNoMarker(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        assertFalse(hasMarker(file), file::toString);
      }
    }
  }

  private static boolean hasMarker(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER);
  }
}
