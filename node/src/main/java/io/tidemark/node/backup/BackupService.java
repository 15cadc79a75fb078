package io.tidemark.node.backup;

import io.tidemark.core.restore.Restoration;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Backups;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotFile;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates backups of the replicated state. They are converted from a snapshot while they are sent,
 * so they need neither disk space nor a transaction on the live store.
 */
public final class BackupService implements Backups {

  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

  /** The limit on concurrent downloads. Each keeps the files of a snapshot. */
  static final int DOWNLOADS_MAX = 2;

  /** How long a client may read nothing before its download is aborted. */
  private static final Duration STALL_MAX = Duration.ofMinutes(2);

  private final StateReader state;
  private final BackupSource source;
  private final QuorumRead read;
  private final LeaderTracker leaderTracker;
  private final Path work;
  private final Consumer<RequestContext> onDownload;
  private final Semaphore permits = new Semaphore(DOWNLOADS_MAX);
  private boolean cleared;

  /**
   * @param work the directory for temporary files; its contents are deleted
   * @param onDownload is notified of every download before the client receives it
   */
  public BackupService(
      StateReader state,
      BackupSource source,
      QuorumRead read,
      LeaderTracker leaderTracker,
      Path work,
      Consumer<RequestContext> onDownload) {
    this.state = state;
    this.source = source;
    this.read = read;
    this.leaderTracker = leaderTracker;
    this.work = work;
    this.onDownload = onDownload;
  }

  @Override
  public Result<Backup> backup(RequestContext context) {
    return backup(context, STALL_MAX);
  }

  Result<Backup> backup(RequestContext context, Duration stallMax) {
    if (!permits.tryAcquire()) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.OVERLOADED,
              "%d backups are already being downloaded from this node".formatted(DOWNLOADS_MAX)));
    }
    LogicalBackup backup = null;
    boolean handedOver = false;
    try {
      Problem problem = checkReady();
      if (problem != null) {
        return Result.failure(problem);
      }
      backup = open();
      onDownload.accept(context);
      Backup download = startSending(backup, new BackupPipe(stallMax));
      handedOver = true;
      return Result.of(download);
    } catch (IOException | UncheckedIOException e) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.BACKUP_FAILED,
              "the backup could not be created: %s; try another node".formatted(e.getMessage())));
    } finally {
      if (!handedOver) {
        release(backup);
      }
    }
  }

  private Backup startSending(LogicalBackup backup, BackupPipe pipe) {
    Backup download =
        new Backup(backup.clusterId(), backup.applied().index(), backup.sizeBytes(), pipe);
    // A platform thread, because it spends most of its time in RocksDB's native code.
    Thread.ofPlatform().daemon().name("tidemark-download").start(() -> send(backup, pipe));
    return download;
  }

  private void send(LogicalBackup backup, BackupPipe pipe) {
    boolean complete = false;
    try {
      backup.writeTo(pipe.output());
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
        backup.close();
      }
    } catch (IOException e) {
      LOG.warn("the snapshot of a backup can't be closed", e);
    }
  }

  /**
   * Writes a backup that contains everything acknowledged before the call. An interrupt aborts it.
   *
   * @param sealing is applied to the bytes before they reach the disk
   * @return null on success, otherwise the problem
   * @throws UncheckedIOException if writing fails
   */
  @Nullable Problem write(Path file, Sealing sealing) throws IOException {
    Problem problem = checkReady();
    if (problem == null) {
      try (LogicalBackup backup = open()) {
        SnapshotFile.write(backup, file, (path, out) -> sealing.over(path, interruptible(out)));
      }
    }
    return problem;
  }

  private static OutputStream interruptible(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("the node is stopping");
        }
        out.write(bytes, offset, length);
      }
    };
  }

  /** Returns why this node can't create a backup now, or null if it can. */
  private @Nullable Problem checkReady() {
    Problem unconfirmed = read.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return unconfirmed;
    }
    return state.read(view -> Restoration.canBeRestored(view.cluster()))
        ? null
        : Problem.unavailable(
            Problem.Code.NOT_READY, "the cluster has served nothing yet, so there is no backup");
  }

  private LogicalBackup open() throws IOException {
    clear();
    return source.open(work);
  }

  /** Deletes the leftovers of an earlier process, before the first backup. */
  private synchronized void clear() throws IOException {
    if (cleared) {
      return;
    }
    PrivateFiles.createDirectory(work);
    try (Stream<Path> left = Files.walk(work)) {
      for (Path file : left.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    cleared = true;
  }
}
