package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of scheduled backups. The newest backup and foreign files are never deleted. */
final class BackupVolume {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final String BACKUP = "tidemark-\\d{8}T\\d{6}Z\\.snapshot";
  private static final String PARTIAL = "\\." + BACKUP + "\\.\\d+\\.part";

  /** A partial file that was written to more recently may belong to a Job that still runs. */
  private static final Duration ABANDONED_AFTER = Duration.ofMinutes(30);

  /** Java reports ENOSPC and EDQUOT only by the C library's text. */
  private static final Pattern FULL = Pattern.compile("No space left on device|quota exceeded");

  interface FreeSpace {
    long bytes() throws IOException;
  }

  /** Writes a whole backup, or leaves no file. A failure to write names the file. */
  interface Download {
    void to(Path file) throws IOException;
  }

  private final Path directory;
  private final FreeSpace free;
  private final Consumer<String> log;

  BackupVolume(Path directory, FreeSpace free, Consumer<String> log) {
    this.directory = directory;
    this.free = free;
    this.log = log;
  }

  /** Adds a backup, and deletes the oldest ones if it doesn't fit otherwise. */
  void add(Instant now, Download download) throws IOException {
    deleteAbandoned(now);
    List<Path> backups = files(BACKUP);
    long expectedBytes = backups.isEmpty() ? 0 : Files.size(backups.getLast());
    makeRoom(expectedBytes, expectedBytes + expectedBytes / 4);
    Path file = directory.resolve("tidemark-%s.snapshot".formatted(TIME.format(now)));
    while (true) {
      try {
        download.to(file);
        return;
      } catch (IOException e) {
        if (!isOutOfSpace(file, e)) {
          throw e;
        }
        if (!makeRoom(expectedBytes, 2 * free.bytes() + 1)) {
          throw new IOException(
              "%s has no room for another backup beside the newest; enlarge its volume"
                  .formatted(directory),
              e);
        }
      }
    }
  }

  /** A node reports its own full disk in the same words, but never learns the file's name. */
  private static boolean isOutOfSpace(Path file, IOException failure) {
    return String.valueOf(failure.getMessage())
        .lines()
        .anyMatch(line -> line.contains(file.toString()) && FULL.matcher(line).find());
  }

  /** Deletes all but the newest backups, and returns those. */
  List<Path> prune(int retain) throws IOException {
    List<Path> backups = files(BACKUP);
    int surplus = Math.max(0, backups.size() - retain);
    for (Path old : backups.subList(0, surplus)) {
      Files.delete(old);
    }
    return backups.subList(surplus, backups.size());
  }

  private void deleteAbandoned(Instant now) throws IOException {
    for (Path partial : files(PARTIAL)) {
      if (Files.getLastModifiedTime(partial).toInstant().isBefore(now.minus(ABANDONED_AFTER))) {
        Files.deleteIfExists(partial);
        log.accept("deleted the partial file " + partial.getFileName());
      }
    }
  }

  /**
   * Deletes the oldest backups until {@code wantedBytes} are free, and returns whether it deleted
   * any. Deletes none if not even {@code neededBytes} can be freed.
   */
  private boolean makeRoom(long neededBytes, long wantedBytes) throws IOException {
    List<Path> backups = files(BACKUP);
    List<Path> older = backups.subList(0, Math.max(0, backups.size() - 1));
    // Counted, because some file systems report freed space late.
    long freeBytes = free.bytes();
    long olderBytes = 0;
    for (Path old : older) {
      olderBytes += Files.size(old);
    }
    if (older.isEmpty() || freeBytes >= wantedBytes || freeBytes + olderBytes < neededBytes) {
      return false;
    }
    for (int i = 0; i < older.size() && freeBytes < wantedBytes; i++) {
      Path old = older.get(i);
      freeBytes += Files.size(old);
      Files.delete(old);
      log.accept(
          "warning: deleted %s to make room; enlarge the volume to keep more backups"
              .formatted(old.getFileName()));
    }
    return true;
  }

  /** Returns the files whose names match, oldest first. */
  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
    }
  }
}
