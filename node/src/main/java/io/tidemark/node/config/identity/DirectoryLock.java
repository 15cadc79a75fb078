package io.tidemark.node.config.identity;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Restricts a data directory to one process. The lock is released when the process exits. */
final class DirectoryLock implements AutoCloseable {

  private static final Pattern PID = Pattern.compile("\\d{1,10}");

  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Locks the directory.
   *
   * @throws StartRefusedException if another process has it
   */
  static DirectoryLock acquire(Path directory) throws IOException, StartRefusedException {
    Path file = NodeFile.LOCK.in(directory);
    FileChannel channel = PrivateFiles.open(file, CREATE, WRITE);
    if (tryLock(channel, false) == null) {
      channel.close();
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT,
          "data directory %s is in use by process %s; stop that one, or give this node a directory of its own"
              .formatted(directory, holder(file)));
    }
    return new DirectoryLock(channel);
  }

  /**
   * Keeps nodes out of the directory, without write access to it.
   *
   * @return null if there is no lock file, as in some copies
   * @throws StartRefusedException if a node has the directory
   */
  static @Nullable DirectoryLock share(Path directory) throws IOException, StartRefusedException {
    Path file = NodeFile.LOCK.in(directory);
    if (Files.notExists(file)) {
      return null;
    }
    FileChannel channel = FileChannel.open(file);
    if (tryLock(channel, true) == null) {
      channel.close();
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT,
          "data directory %s is in use by process %s; stop that node first"
              .formatted(directory, holder(file)));
    }
    return new DirectoryLock(channel);
  }

  /** Writes this process's id to the lock file, for the error message of a competing process. */
  void writePid() throws IOException {
    byte[] pid = Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII);
    channel.truncate(0);
    channel.write(ByteBuffer.wrap(pid), 0);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private static @Nullable FileLock tryLock(FileChannel channel, boolean shared)
      throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared);
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private static String holder(Path file) throws IOException {
    String content = Files.readString(file, StandardCharsets.US_ASCII).strip();
    return PID.matcher(content).matches() ? content : "unknown";
  }
}
