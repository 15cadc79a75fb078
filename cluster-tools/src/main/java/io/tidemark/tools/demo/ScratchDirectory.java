package io.tidemark.tools.demo;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/**
 * A temporary directory that is deleted on close, or by the next process that creates one if this
 * process is killed. Its process holds a file lock, which the system releases however the process
 * ends. A process may have only one at a time, because locks belong to the process.
 */
final class ScratchDirectory implements AutoCloseable {
  private static final String PREFIX = "tidemark-scratch-";
  private static final String LOCK = "in-use.lock";
  private static final String CONTENT = "demo";

  private final Path root;
  private final FileChannel lock;

  private ScratchDirectory(Path root, FileChannel lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Creates one in {@code parent}, and deletes those that this user's dead processes left there.
   */
  static ScratchDirectory create(Path parent) throws IOException {
    Path root = Files.createTempDirectory(parent.toAbsolutePath().normalize(), PREFIX);
    // Gets its name only once it is locked, so that no other process takes it for abandoned.
    Path unnamed = root.resolve(LOCK + ".new");
    FileChannel lock = FileChannel.open(unnamed, CREATE_NEW, WRITE);
    var _ = lock.lock();
    Files.move(unnamed, root.resolve(LOCK));
    Files.createDirectory(root.resolve(CONTENT));
    deleteAbandonedBeside(root);
    return new ScratchDirectory(root, lock);
  }

  Path path() {
    return root.resolve(CONTENT);
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      delete(root);
    }
  }

  private static void deleteAbandonedBeside(Path own) throws IOException {
    UserPrincipal user = Files.getOwner(own);
    try (DirectoryStream<Path> all = Files.newDirectoryStream(own.getParent(), PREFIX + "*")) {
      for (Path other : all) {
        if (!other.equals(own)) {
          deleteIfAbandoned(other, user);
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // A shared temporary directory need not be readable.
    }
  }

  private static void deleteIfAbandoned(Path other, UserPrincipal user) {
    try {
      if (Files.isDirectory(other, NOFOLLOW_LINKS)
          && Files.getOwner(other, NOFOLLOW_LINKS).equals(user)) {
        try (FileChannel theirs = FileChannel.open(other.resolve(LOCK), WRITE, NOFOLLOW_LINKS)) {
          if (theirs.tryLock() != null) {
            delete(other);
          }
        }
      }
    } catch (IOException _) {
      // It isn't one of these directories, or another process is creating or deleting it.
    }
  }

  /** Deletes the lock last, so that the next process finishes an interrupted deletion. */
  private static void delete(Path root) throws IOException {
    try {
      DurableFiles.deleteTree(root.resolve(CONTENT));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    Files.deleteIfExists(root.resolve(LOCK));
    Files.deleteIfExists(root);
  }
}
