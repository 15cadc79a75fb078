package io.tidemark.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * File operations that survive a power failure once the method has returned. A rename is only
 * durable after its directory is fsynced. Deletions are not fsynced, and never follow symbolic
 * links.
 */
public final class DurableFiles {

  private DurableFiles() {}

  /** Port: fsyncs a file or a directory. */
  @FunctionalInterface
  public interface Fsync {
    void fsync(Path path) throws IOException;
  }

  /** Replaces a file's content atomically. */
  public static void replace(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (FileChannel channel = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(content);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
    move(temporary, file);
  }

  /** Renames a file within a file system, replacing any existing target. */
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    fsyncDirectory(parentOf(to));
    if (!parentOf(from).equals(parentOf(to))) {
      fsyncDirectory(parentOf(from));
    }
  }

  /** Fsyncs a file. */
  public static void fsync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      channel.force(true);
    }
  }

  /** Fsyncs the file's directory, which makes its creation or deletion durable. */
  public static void fsyncParent(Path file) throws IOException {
    fsyncDirectory(parentOf(file));
  }

  /** Fsyncs a directory. */
  public static void fsyncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    }
  }

  /** Fsyncs a directory and the files in it. */
  public static void fsyncWithFiles(Path directory) throws IOException {
    for (Path file : list(directory)) {
      fsync(file);
    }
    fsyncDirectory(directory);
  }

  /** Returns a directory's entries, sorted by name; empty if it does not exist. */
  public static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  /** Deletes a file, or a directory with all that it holds; does nothing if it does not exist. */
  public static void deleteTree(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    for (Path path : childrenFirst(root)) {
      Files.deleteIfExists(path);
    }
  }

  /** Empties a directory; fails if it is missing, or if an entry disappears in the meantime. */
  public static void deleteContents(Path directory) throws IOException {
    for (Path path : childrenFirst(directory)) {
      if (!path.equals(directory)) {
        Files.delete(path);
      }
    }
  }

  private static List<Path> childrenFirst(Path root) throws IOException {
    try (Stream<Path> entries = Files.walk(root)) {
      return entries.sorted(Comparator.reverseOrder()).toList();
    }
  }

  private static Path parentOf(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent(), "a root has no parent");
  }
}
