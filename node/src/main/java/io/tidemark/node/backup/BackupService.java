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
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates backups of the replicated state. A backup is written to disk completely before it is
 * sent, so a slow client does not keep a read transaction open on the live store. The file is
 * unlinked first, so it disappears if the process exits.
 */
public final class BackupService implements Backups {

  /** The limit on concurrent downloads. Each needs the disk space of a snapshot. */
  static final int COPIES_MAX = 2;

  private final StateReader state;
  private final QuorumRead read;
  private final LeaderTracker leaderTracker;
  private final Path work;
  private final Consumer<RequestContext> onDownload;
  private final Semaphore permits = new Semaphore(COPIES_MAX);
  private final AtomicLong copies = new AtomicLong();
  private boolean cleared;

  /**
   * @param work the directory for temporary files; its contents are deleted
   * @param onDownload is notified of every download before the client receives it
   */
  public BackupService(
      StateReader state,
      QuorumRead read,
      LeaderTracker leaderTracker,
      Path work,
      Consumer<RequestContext> onDownload) {
    this.state = state;
    this.read = read;
    this.leaderTracker = leaderTracker;
    this.work = work;
    this.onDownload = onDownload;
  }

  @Override
  public Result<Backup> backup(RequestContext context) {
    if (!permits.tryAcquire()) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.OVERLOADED,
              "%d backups are already being downloaded from this node".formatted(COPIES_MAX)));
    }
    boolean handedOver = false;
    try {
      Problem problem = checkReady();
      if (problem != null) {
        return Result.failure(problem);
      }
      Backup backup = copy();
      onDownload.accept(context);
      handedOver = true;
      return Result.of(backup);
    } catch (IOException | UncheckedIOException e) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.BACKUP_FAILED,
              "the backup could not be written: %s; check this node's disk"
                  .formatted(e.getMessage())));
    } finally {
      if (!handedOver) {
        permits.release();
      }
    }
  }

  /**
   * Writes a backup that contains everything acknowledged before the call.
   *
   * @param sealing is applied to the bytes before they reach the disk
   * @return null on success, otherwise the problem
   * @throws UncheckedIOException if writing fails
   */
  @Nullable Problem write(Path file, Sealing sealing) {
    Problem problem = checkReady();
    if (problem == null) {
      state.read(view -> SnapshotFile.write(view, file, sealing));
    }
    return problem;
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

  private Backup copy() throws IOException {
    clear();
    Path file = work.resolve("copy-" + copies.incrementAndGet());
    try {
      SnapshotSummary summary = state.read(view -> SnapshotFile.write(view, file));
      // // The file is unlinked now, and its space is freed when the stream is closed.
      InputStream content = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
      return new Backup(summary, new PermitStream(content));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /** Deletes the leftovers of an earlier process, before the first backup. */
  private synchronized void clear() throws IOException {
    if (cleared) {
      return;
    }
    PrivateFiles.createDirectory(work);
    try (Stream<Path> left = Files.list(work)) {
      for (Path file : left.toList()) {
        Files.delete(file);
      }
    }
    cleared = true;
  }

  /** Releases its download permit when it is closed. */
  private final class PermitStream extends FilterInputStream {

    private final AtomicBoolean closed = new AtomicBoolean();

    PermitStream(InputStream content) {
      super(content);
    }

    @Override
    public void close() throws IOException {
      if (closed.compareAndSet(false, true)) {
        permits.release();
        super.close();
      }
    }
  }
}
