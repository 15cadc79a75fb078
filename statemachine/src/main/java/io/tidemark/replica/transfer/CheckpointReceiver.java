package io.tidemark.replica.transfer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.snapshot.Manifest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's side: downloads the checkpoint that the leader offered last, on its own thread.
 *
 * <ol>
 *   <li>A download is only reported complete once all its files are verified and durable.
 *   <li>The leader repeats its offer with every heartbeat, which also retries a failed download.
 *   <li>The files are retained, even across restarts, until the snapshot is installed, another
 *       manifest has arrived, or this member applies an entry after {@link #IDLE_NANOS_MAX} without
 *       an offer.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class CheckpointReceiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointReceiver.class);

  /** Short, because a key change can't complete while files under the former key are retained. */
  private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

  /** The suffix of an empty file that marks a manifest as retained for a download. */
  private static final String WANTED = ".wanted";

  private final CheckpointStorage storage;
  private final Runnable deleteUnused;
  private final TransferEvents events;
  private final Ticker ticker;

  // Guarded by this.
  private final Set<String> retained = new HashSet<>();
  private @Nullable Thread worker;
  private long offeredNanos;
  private boolean closed;

  private volatile @Nullable Download current;

  /** The retained files that were verified. */
  private final Set<String> verified = ConcurrentHashMap.newKeySet();

  /** The state of one offered checkpoint. */
  private static final class Download {
    final String manifestId;
    final AtomicReference<@Nullable String> mismatch = new AtomicReference<>();
    volatile boolean complete;
    volatile long doneBytes;
    volatile @Nullable String problem;
    volatile long failedNanos;
    volatile long loggedNanos;

    Download(String manifestId) {
      this.manifestId = manifestId;
    }
  }

  /**
   * @param deleteUnused deletes the files that are no longer retained, in the background
   */
  public CheckpointReceiver(
      CheckpointStorage storage, Runnable deleteUnused, TransferEvents events, Ticker ticker) {
    this.storage = storage;
    this.deleteUnused = deleteUnused;
    this.events = events;
    this.ticker = ticker;
  }

  /** Retains what an earlier process has downloaded. Call it before any file can be deleted. */
  public synchronized void open() throws IOException {
    offeredNanos = ticker.nanos();
    for (Path file : DurableFiles.list(storage.directory())) {
      String name = String.valueOf(file.getFileName());
      if (name.matches("[0-9a-f]{64}" + Pattern.quote(WANTED))) {
        retain(name.substring(0, name.indexOf('.')));
      }
    }
  }

  /**
   * Starts or continues a download, and returns its progress without waiting.
   *
   * @throws IllegalArgumentException if the id is malformed
   */
  public synchronized DownloadProgress offer(
      NodeName leader, String manifestId, CheckpointSource source) {
    var _ = Manifest.storedName(manifestId);
    offeredNanos = ticker.nanos();
    Download known = current;
    Download download =
        known != null && known.manifestId.equals(manifestId) ? known : new Download(manifestId);
    current = download;
    boolean paused = download.problem != null && offeredNanos - download.failedNanos < RETRY_NANOS;
    if (!closed && !download.complete && !paused && !isWorking()) {
      worker =
          Thread.ofPlatform()
              .daemon()
              .name("tidemark-catch-up")
              .start(() -> run(leader, download, source));
    }
    return new DownloadProgress(
        download.complete, download.doneBytes, download.mismatch.getAndSet(null), download.problem);
  }

  /** Verifies all files again at the next offer, because the snapshot was refused. */
  public synchronized void recheck() {
    current = null;
    verified.clear();
  }

  /** Ends the download of this checkpoint, whose files an installed snapshot now retains. */
  public synchronized void installed(String manifestId) {
    Download download = current;
    if (download != null && download.manifestId.equals(manifestId) && download.complete) {
      discard();
    }
  }

  /**
   * Discards a download that is no longer offered. Call it only after applying entries, so that a
   * download outlasts any outage of the leader.
   */
  public synchronized void discardIfIdle() {
    if (!retained.isEmpty() && ticker.nanos() - offeredNanos > IDLE_NANOS_MAX && !isWorking()) {
      discard();
    }
  }

  @Override
  public void close() {
    Thread running;
    synchronized (this) {
      closed = true;
      current = null;
      running = worker;
    }
    if (running != null) {
      running.interrupt();
      try {
        running.join(CLOSE_MAX);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean isWorking() {
    return worker != null && worker.isAlive();
  }

  private void run(NodeName leader, Download download, CheckpointSource source) {
    try {
      fetchAll(leader, download, new FileDownload(storage, source, download.manifestId, events));
      download.problem = null;
      download.complete = true;
    } catch (IOException | RuntimeException e) {
      if (e instanceof FileDownload.MismatchException mismatch) {
        download.mismatch.set(mismatch.file);
      }
      String problem = String.valueOf(e.getMessage());
      if (isCurrent(download) && !problem.equals(download.problem)) {
        LOG.warn("the download from {} failed, and resumes at its next offer: {}", leader, problem);
      }
      download.failedNanos = ticker.nanos();
      download.problem = problem;
    }
  }

  private void fetchAll(NodeName leader, Download download, FileDownload files) throws IOException {
    storage.create();
    retain(download.manifestId);
    Files.write(storage.directory().resolve(download.manifestId + WANTED), new byte[0]);
    Manifest manifest = files.fetchManifest(_ -> requireCurrent(download));
    verified.retainAll(
        manifest.files().stream().map(Manifest.Entry::storedName).collect(Collectors.toSet()));
    releaseAllExcept(Set.of(download.manifestId));

    long total = manifest.sizeBytes();
    if (download.problem == null) {
      download.loggedNanos = ticker.nanos();
      LOG.info(
          "catching up from {}: its checkpoint has {} files, {} MiB",
          leader,
          manifest.files().size(),
          total >> 20);
    }
    long done = 0;
    for (Manifest.Entry file : manifest.files()) {
      long before = done;
      if (!verified.contains(file.storedName())) {
        files.fetch(
            file,
            bytes -> report(leader, download, before + Math.min(bytes, file.sizeBytes()), total));
        verified.add(file.storedName());
      }
      done += file.sizeBytes();
    }
    // An earlier process may have been killed between a rename and its fsync.
    DurableFiles.fsyncDirectory(storage.directory());
    report(leader, download, total, total);
    LOG.info("catching up from {}: the checkpoint is complete and verified", leader);
  }

  private void report(NodeName leader, Download download, long done, long total)
      throws IOException {
    requireCurrent(download);
    if (done > download.doneBytes) {
      download.problem = null;
    }
    download.doneBytes = done;
    events.checkpointRemaining(total - done);
    long now = ticker.nanos();
    if (now - download.loggedNanos >= LOG_NANOS) {
      download.loggedNanos = now;
      LOG.info("catching up from {}: {} of {} MiB", leader, done >> 20, total >> 20);
    }
  }

  @SuppressWarnings("ReferenceEquality") // After a recheck, another download has the same id.
  private boolean isCurrent(Download download) {
    return current == download;
  }

  private void requireCurrent(Download download) throws IOException {
    if (!isCurrent(download)) {
      throw new InterruptedIOException("the download was cancelled");
    }
  }

  private synchronized void retain(String manifestId) {
    if (retained.add(manifestId)) {
      storage.retain(manifestId);
    }
  }

  private void discard() {
    recheck();
    releaseAllExcept(Set.of());
    events.checkpointRemaining(0);
  }

  /** The marker files are deleted with the other unused files. */
  private synchronized void releaseAllExcept(Set<String> kept) {
    List<String> released = retained.stream().filter(id -> !kept.contains(id)).toList();
    for (String id : released) {
      retained.remove(id);
      storage.release(id);
    }
    if (!released.isEmpty() && !closed) {
      deleteUnused.run();
    }
  }
}
