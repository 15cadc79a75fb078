package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Records what a process has fsynced, using a library that intercepts {@code fsync} and {@code
 * fdatasync}, and simulates a power cut that keeps only that. A directory entry survives only if
 * its directory was fsynced after it was created. A file keeps the content of its last fsync. Real
 * disks may keep more, but need not.
 */
public final class FsyncedFiles {
  private final Path library;
  private final Path records;

  private FsyncedFiles(Path library, Path records) {
    this.library = library;
    this.records = records;
  }

  /**
   * Creates the record for one process.
   *
   * @param library the compiled library
   * @param records the directory to create for the data that survives a power cut
   */
  public static FsyncedFiles of(Path library, Path records) {
    try {
      Files.createDirectories(records);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new FsyncedFiles(library, records);
  }

  /** Returns the library to preload. */
  public Path library() {
    return library;
  }

  /** Returns the other environment variables that a process needs to record its fsyncs. */
  public Map<String, String> variables() {
    return Map.of("FORCED_DIR", records.toString());
  }

  /** Reduces a directory to what was fsynced. There must be no concurrent writers. */
  public void cutPower(Path directory) {
    try {
      Path left = directory.resolveSibling(directory.getFileName() + "-left");
      Files.createDirectory(left);
      leave(id(directory), left);
      Shell.run("find", directory.toString(), "-mindepth", "1", "-delete");
      try (Stream<Path> names = Files.list(left)) {
        for (Path name : names.toList()) {
          Files.move(name, directory.resolve(name.getFileName()));
        }
      }
      Files.delete(left);
      assumeFsynced(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void leave(String id, Path into) throws IOException {
    for (String line : lines(id)) {
      String[] words = line.split(" ", 3);
      Path name = into.resolve(words[2]);
      if (words[0].equals("d")) {
        Files.createDirectory(name);
        leave(words[1], name);
      } else {
        try {
          Files.copy(records.resolve(words[1]), name);
        } catch (NoSuchFileException e) {
          Files.createFile(name); // It had its name, and no content yet.
        }
      }
    }
  }

  private List<String> lines(String id) throws IOException {
    Path record = records.resolve(id);
    return Files.exists(record) ? Files.readAllLines(record) : List.of();
  }

  /**
   * Treats the current contents of a directory as durable, whichever process wrote them. Symbolic
   * links are skipped: a killed backup leaves temporary ones, whose targets may be gone.
   */
  public void assumeFsynced(Path directory) {
    try {
      List<String> lines = new ArrayList<>();
      try (Stream<Path> names = Files.list(directory)) {
        for (Path name : names.filter(each -> !Files.isSymbolicLink(each)).toList()) {
          boolean isDirectory = Files.isDirectory(name);
          lines.add("%s %s %s".formatted(isDirectory ? "d" : "f", id(name), name.getFileName()));
          if (isDirectory) {
            assumeFsynced(name);
          } else {
            Files.copy(name, records.resolve(id(name)), StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
      Files.write(records.resolve(id(directory)), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String id(Path file) throws IOException {
    FileTime birth = Files.readAttributes(file, BasicFileAttributes.class).creationTime();
    Instant born = birth.toInstant();
    return "%s.%d.%d"
        .formatted(Files.getAttribute(file, "unix:ino"), born.getEpochSecond(), born.getNano());
  }
}
