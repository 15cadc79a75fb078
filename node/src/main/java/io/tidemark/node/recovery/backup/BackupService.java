package io.tidemark.node.recovery.backup;

import io.tidemark.core.restore.Restoration;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.BlockingIo;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates backups of the replicated state. They are converted from a snapshot while they are sent,
 * so they need no transaction on the live store. Backups of an encrypted cluster need disk space
 * for a sort, and are encrypted with its master key, unless the caller asks for something else.
 */
public final class BackupService {

  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

  /** The limit on concurrent downloads. Each keeps the files of a snapshot. */
  static final int DOWNLOADS_MAX = 2;

  private static final Problem TOO_MANY =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          "%d backups are already being downloaded from this node".formatted(DOWNLOADS_MAX));

  /** How long a client may read nothing before its download is aborted. */
  private static final Duration STALL_MAX = Duration.ofMinutes(2);

  private final ClusterState state;
  private final BackupWorkspace workspace;
  private final Path work;
  private final Listener onDownload;
  private final Semaphore permits = new Semaphore(DOWNLOADS_MAX);

  /** Observes downloads. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Is called before the client receives the first byte.
     *
     * @param decrypted whether the cluster is encrypted and the backup is not
     */
    void downloading(RequestContext context, boolean decrypted);
  }

  /**
   * @param work the directory for temporary files; its contents are deleted
   * @param reserveBytes returns the disk reserve for the size of a disk
   */
  public BackupService(
      ClusterState state,
      BackupSource source,
      Path work,
      LongUnaryOperator reserveBytes,
      Listener onDownload) {
    this.state = state;
    this.workspace = new BackupWorkspace(source, work, reserveBytes);
    this.work = work;
    this.onDownload = onDownload;
  }

  /**
   * Creates a backup that contains everything acknowledged before the call. Blocks while a snapshot
   * is taken, so call it from a virtual thread.
   *
   * @param plaintext whether an encrypted cluster omits the encryption under its master key
   */
  public Backup backup(RequestContext context, boolean plaintext) {
    return backup(context, plaintext, STALL_MAX);
  }

  Backup backup(RequestContext context, boolean plaintext, Duration stallMax) {
    if (!permits.tryAcquire()) {
      throw new ProblemException(context.running().refuse(TOO_MANY));
    }
    try {
      return CompletableFuture.supplyAsync(
              () -> open(context, plaintext, stallMax), BlockingIo.THREADS)
          .join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Starts a download that has a permit, and releases the permit if that fails. */
  private Backup open(RequestContext context, boolean plaintext, Duration stallMax) {
    LogicalBackup backup = null;
    boolean handedOver = false;
    try {
      requireReady();
      backup = workspace.open();
      onDownload.downloading(context, plaintext && backup.masterKey() != null);
      BackupKey key = plaintext ? null : masterKeyOf(backup);
      Backup download = startSending(backup, key, new BackupPipe(stallMax, System::nanoTime));
      handedOver = true;
      return download;
    } catch (IOException | UncheckedIOException e) {
      throw ProblemException.unavailable(
          Problem.Code.BACKUP_FAILED,
          "the backup could not be created: %s; try another node".formatted(e.getMessage()));
    } finally {
      if (!handedOver) {
        release(backup);
      }
    }
  }

  private static @Nullable BackupKey masterKeyOf(LogicalBackup backup) {
    MasterKey master = backup.masterKey();
    return master == null ? null : BackupKey.of(master);
  }

  private static Sealing sealing(LogicalBackup backup, @Nullable BackupKey key) {
    return key == null ? Sealing.NONE : EncryptedBackup.to(key, backup.sizeBytes());
  }

  private Backup startSending(LogicalBackup backup, @Nullable BackupKey key, BackupPipe pipe) {
    long sizeBytes =
        key == null ? backup.sizeBytes() : EncryptedBackup.fileBytes(backup.sizeBytes());
    Backup download = new Backup(backup.clusterId(), backup.applied().index(), sizeBytes, pipe);
    // A platform thread, because it spends most of its time in RocksDB's native code.
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-download")
        .start(() -> send(backup, sealing(backup, key), pipe));
    return download;
  }

  private void send(LogicalBackup backup, Sealing sealing, BackupPipe pipe) {
    boolean complete = false;
    try {
      OutputStream out = sealing.over(work, pipe.output());
      backup.writeTo(out);
      out.close(); // Only after success, because it marks the ciphertext as complete.
      complete = true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("the download of a backup was aborted: {}", e.getMessage());
    } finally {
      release(backup);
      if (complete) {
        pipe.finish();
      } else {
        pipe.fail(new IOException("the backup was aborted"));
      }
    }
  }

  private void release(@Nullable LogicalBackup backup) {
    permits.release();
    try {
      if (backup != null) {
        workspace.close(backup);
      }
    } catch (IOException e) {
      LOG.warn("the snapshot of a backup can't be closed", e);
    }
  }

  /**
   * Writes a backup that contains everything acknowledged before the call. An interrupt aborts it.
   *
   * @param configured encrypts the bytes before they reach the disk; if it is null, the master key
   *     of an encrypted cluster does
   * @return a source that reads the file back
   * @throws UncheckedIOException if writing fails
   */
  SnapshotSource write(Path file, @Nullable BackupKey configured) throws IOException {
    requireReady();
    LogicalBackup backup = workspace.open();
    try (Closeable _ = () -> workspace.close(backup)) {
      BackupKey key = configured == null ? masterKeyOf(backup) : configured;
      SnapshotFile.write(
          backup, file, (path, out) -> sealing(backup, key).over(path, interruptible(out)));
      return key == null ? SnapshotSource.of(file) : new EncryptedBackup(file, key);
    }
  }

  private static OutputStream interruptible(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        requireNoInterrupt();
        out.write(bytes, offset, length);
      }

      @Override
      public void flush() throws IOException {
        requireNoInterrupt();
        out.flush();
      }
    };
  }

  private static void requireNoInterrupt() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the node is stopping");
    }
  }

  /** Catches up, and refuses a backup that could not be restored. */
  private void requireReady() {
    if (!state.read(view -> Restoration.canBeRestored(view.cluster()))) {
      throw ProblemException.unavailable(
          Problem.Code.NOT_READY, "the cluster has served nothing yet, so there is no backup");
    }
  }

  /**
   * A backup in the logical snapshot format, possibly encrypted, which is produced while it is
   * read.
   *
   * @param index the last log index that it includes
   * @param content the whole file. Reading fails if the backup is aborted. Closing the stream
   *     releases the snapshot, does not block, and is idempotent
   */
  public record Backup(String clusterId, long index, long sizeBytes, InputStream content) {

    /** Returns a file name made of the cluster id and the log index. */
    public String name() {
      return "tidemark-%s-%d.snapshot".formatted(clusterId, index);
    }
  }
}
