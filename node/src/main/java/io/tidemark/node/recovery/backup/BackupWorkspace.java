package io.tidemark.node.recovery.backup;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.snapshot.LogicalBackup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;

/** Opens backups, and accounts for the disk space of their temporary files. Thread-safe. */
public final class BackupWorkspace {
  private final BackupSource source;
  private final Path work;
  private final LongUnaryOperator reserveBytes;
  private boolean cleared;

  /** The disk space that the backups in progress may use. Guarded by {@code this}. */
  private long claimedBytes;

  /**
   * @param work the directory for temporary files; its contents are deleted on first use
   * @param reserveBytes returns the disk reserve for the size of a disk
   */
  public BackupWorkspace(BackupSource source, Path work, LongUnaryOperator reserveBytes) {
    this.source = source;
    this.work = work;
    this.reserveBytes = reserveBytes;
  }

  /** Opens a backup of the applied state, which the caller passes to {@link #close}. */
  public LogicalBackup open() throws IOException {
    clear();
    LogicalBackup backup = source.open(work);
    boolean claimed = false;
    try {
      claim(backup.temporaryBytes());
      claimed = true;
      return backup;
    } finally {
      if (!claimed) {
        backup.close();
      }
    }
  }

  /** Leaves the disk reserve alone, because the cluster refuses new documents without it. */
  private synchronized void claim(long bytes) throws IOException {
    if (bytes == 0) {
      return;
    }
    long spare = spareBytes();
    if (spare < bytes) {
      throw new IOException(
          ("sorting the encrypted history needs %d MiB in %s, but only %d MiB are free beyond the"
                  + " disk reserve and other backups, so free some disk space")
              .formatted(Math.ceilDiv(bytes, 1 << 20), work, spare >> 20));
    }
    claimedBytes += bytes;
  }

  /** Returns the free disk space beyond the reserve and what open backups may use. */
  public synchronized long spareBytes() throws IOException {
    clear();
    long reserve = reserveBytes.applyAsLong(work.toFile().getTotalSpace());
    return Math.max(0, work.toFile().getUsableSpace() - reserve - claimedBytes);
  }

  /** Creates a file that disappears when it is closed. */
  public RandomAccessFile createTemporaryFile() throws IOException {
    clear();
    Path path = Files.createTempFile(work, null, null);
    try {
      return new RandomAccessFile(path.toFile(), "rw");
    } finally {
      Files.delete(path);
    }
  }

  /** Closes a backup, and releases its disk space. */
  public void close(LogicalBackup backup) throws IOException {
    synchronized (this) {
      claimedBytes -= backup.temporaryBytes();
    }
    backup.close();
  }

  /** Deletes the leftovers of an earlier process, before the first backup. */
  private synchronized void clear() throws IOException {
    if (cleared) {
      return;
    }
    PrivateFiles.createDirectory(work);
    DurableFiles.deleteContents(work);
    cleared = true;
  }
}
