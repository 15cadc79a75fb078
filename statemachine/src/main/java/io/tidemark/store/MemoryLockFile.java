package io.tidemark.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes LMDB open its lock file in memory. Every read writes to that mapped file, so on a frozen
 * file system it would block all threads that read, including the event loops.
 *
 * <p>LMDB derives the file's name from its directory, so a symbolic link redirects it. Close this
 * once LMDB has opened the file. Both names are then deleted, and a killed process leaves nothing
 * behind.
 */
final class MemoryLockFile implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MemoryLockFile.class);

  static final Path SHARED_MEMORY = Path.of("/dev/shm");

  /** More than LMDB needs. Writing to a mapped hole would crash the process if memory is full. */
  private static final int BYTES = 16 << 10;

  private final List<Path> created = new ArrayList<>();

  /** If {@code memory} is missing or unusable, LMDB creates an ordinary file. */
  MemoryLockFile(Path lockFile, Path memory) {
    if (!Files.isDirectory(memory)) {
      return;
    }
    try {
      Path target = Files.createTempFile(memory, "tidemark-", ".lock");
      created.add(target);
      Files.write(target, new byte[BYTES]);
      created.add(Files.createSymbolicLink(lockFile, target));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.warn(
          "{} can't be kept in {}, so this node won't respond while its file system is frozen: {}",
          lockFile,
          memory,
          e.toString());
    }
  }

  @Override
  public void close() {
    for (Path path : created.reversed()) {
      try {
        Files.deleteIfExists(path);
      } catch (IOException e) {
        LOG.warn("{} can't be deleted: {}", path, e.toString());
      }
    }
  }
}
