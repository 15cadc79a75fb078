package io.tidemark.tools.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupVolumeTest {
  private static final long CAPACITY_BYTES = 1_000;

  @TempDir Path directory;
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private int downloads;

  private BackupVolume volume() {
    return new BackupVolume(directory, this::freeBytes, _ -> {});
  }

  private List<Long> sizes() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().map(file -> file.toFile().length()).toList();
    }
  }

  private long freeBytes() throws IOException {
    return CAPACITY_BYTES - sizes().stream().mapToLong(Long::longValue).sum();
  }

  private void save(int... sizes) throws IOException {
    for (int bytes : sizes) {
      now = now.plus(Duration.ofHours(6));
      volume()
          .add(
              now,
              file -> {
                downloads++;
                if (bytes > freeBytes()) {
                  throw new IOException("No space left on device; nothing was saved to " + file);
                }
                Files.write(file, new byte[bytes]);
              });
    }
  }

  @Test
  void onlyTheOldestBackupsAreDeleted() throws IOException {
    Path foreign = Files.createFile(directory.resolve("tidemark-0-manual.snapshot"));
    save(1, 2);
    assertEquals(
        List.of(directory.resolve("tidemark-20300101T120000Z.snapshot")), volume().prune(1));
    assertEquals(List.of(0L, 2L), sizes());
    assertTrue(Files.exists(foreign));
  }

  @Test
  void aFullVolumeKeepsTheNewestBackups() throws IOException {
    save(300, 301, 302, 303, 304);
    assertEquals(List.of(302L, 303L, 304L), sizes());
    assertEquals(5, downloads);
  }

  @Test
  void aBackupThatGrewUnexpectedlyGetsMoreRoom() throws IOException {
    save(200, 201, 202, 203, 700);
    assertEquals(List.of(203L, 700L), sizes());
  }

  @Test
  void theNewestBackupIsNeverDeleted() throws IOException {
    save(100, 400);
    IOException failure = assertThrows(IOException.class, () -> save(700));
    assertTrue(String.valueOf(failure.getMessage()).contains("enlarge"));
    assertEquals(List.of(400L), sizes());
  }

  @Test
  void nothingIsDeletedIfThatCannotMakeEnoughRoom() throws IOException {
    save(100, 600);
    assertThrows(IOException.class, () -> save(600));
    assertEquals(List.of(100L, 600L), sizes());
  }

  @Test
  void aClusterThatIsDownCostsNoMoreThanTheRoomForOneBackup() throws IOException {
    save(300, 301, 302);
    for (int attempt = 0; attempt < 5; attempt++) {
      assertThrows(
          IOException.class,
          () ->
              volume()
                  .add(
                      now,
                      _ -> {
                        throw new IOException("no node responds");
                      }));
    }
    assertEquals(List.of(301L, 302L), sizes());
  }

  @Test
  void theFullDiskOfANodeDeletesNothing() throws IOException {
    save(100, 101, 102);
    BackupVolume.Download refused =
        _ -> {
          throw new IOException("the node can't take a snapshot: No space left on device");
        };
    assertThrows(IOException.class, () -> volume().add(now, refused));
    assertEquals(List.of(100L, 101L, 102L), sizes());
  }

  @Test
  void onlyAbandonedPartialFilesAreDeleted() throws IOException {
    Path abandoned =
        Files.createFile(directory.resolve(".tidemark-20300101T000000Z.snapshot.1.part"));
    Path growing =
        Files.createFile(directory.resolve(".tidemark-20300101T055900Z.snapshot.1.part"));
    Files.setLastModifiedTime(abandoned, FileTime.from(now));
    Files.setLastModifiedTime(growing, FileTime.from(now.plus(Duration.ofHours(6))));
    save(1);
    assertFalse(Files.exists(abandoned));
    assertTrue(Files.exists(growing));
  }
}
