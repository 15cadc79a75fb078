package io.tidemark.node.recovery.archive.restore;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A private directory for temporary files. It is deleted on closing, on a signal, or after a kill
 * by the next run in the same place.
 */
public final class WorkDirectory implements Closeable {

  private static final String PREFIX = ".tidemark-replay-";
  private static final String LOCK = "lock";

  /** Closing a second channel to a file would release this process's lock on it. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lock;
  private final Thread onSignal = new Thread(this::deleteWhileInUse);

  private WorkDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  public static synchronized WorkDirectory createIn(Path parent) throws IOException {
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      throw new IOException(parent + " is not a directory that this user can write to");
    }
    Path real = parent.toRealPath();
    Path path = Files.createTempDirectory(real, PREFIX);
    OPEN.add(path);
    // Other runs must not find the file before it is locked.
    Path unlocked = path.resolve(LOCK + ".new");
    FileChannel lock =
        PrivateFiles.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    lock.lock();
    Files.move(unlocked, path.resolve(LOCK));
    WorkDirectory work = new WorkDirectory(path, lock);
    Runtime.getRuntime().addShutdownHook(work.onSignal);
    try (DirectoryStream<Path> others = Files.newDirectoryStream(real, PREFIX + "*")) {
      others.forEach(work::deleteIfAbandoned);
    }
    return work;
  }

  public Path path() {
    return path;
  }

  private void deleteIfAbandoned(Path other) {
    try {
      if (OPEN.contains(other)
          || !Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
        return;
      }
      try (FileChannel channel = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
        if (channel.tryLock() != null) {
          DurableFiles.deleteTree(other);
        }
      }
    } catch (IOException | UncheckedIOException _) {
      // Another run is creating or deleting it.
    }
  }

  /** Renames the directory first, so that the running replay can't add files to it. */
  private void deleteWhileInUse() {
    try {
      DurableFiles.deleteTree(Files.move(path, Path.of(path + ".old")));
    } catch (IOException | UncheckedIOException _) {
      // The next run tries again.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException _) {
      return; // The hook is running.
    }
    // NFS can't delete a directory with an open file.
    lock.close();
    OPEN.remove(path);
    DurableFiles.deleteTree(path);
  }
}
