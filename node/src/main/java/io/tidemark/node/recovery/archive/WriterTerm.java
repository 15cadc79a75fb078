package io.tidemark.node.recovery.archive;

import io.tidemark.archive.BaseRef;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.node.support.schedule.Recurring;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link ArchiveWriter} for one term, and reports how it fares. Segments, bases, inspection
 * and retention each have a platform thread, so that none delays another. Thread-safe.
 */
final class WriterTerm implements ArchiveWriter.Leader {
  private static final Logger LOG = LoggerFactory.getLogger(WriterTerm.class);

  private static final long IDLE_MILLIS = 50;
  private static final long RETRY_MILLIS_MIN = 20;
  private static final long RETRY_MILLIS_MAX = 500;
  private static final long SILENT_MILLIS = 2_000;
  private static final long UPKEEP_MILLIS = 250;
  private static final long RETENTION_MILLIS = 3_600_000;

  private final Segment.Author author;
  private final ArchiveHost host;
  private final ArchiveFeed feed;
  private final NodeStore store;
  private final BackupWorkspace workspace;
  private final InstantSource wall;
  private final Inspector inspector;
  private final long beganIndex;
  private final ScheduledExecutorService inspectionThread =
      Executors.newSingleThreadScheduledExecutor(Archiver.threads("inspection"));
  private final ExecutorService baseThread =
      Executors.newSingleThreadExecutor(Archiver.threads("base"));
  private final ScheduledExecutorService retentionThread =
      Executors.newSingleThreadScheduledExecutor(Archiver.threads("retention"));
  private final Thread segmentThread = Archiver.threads("segments").newThread(this::run);

  private volatile boolean ended;
  private volatile long flushIndex = -1;
  private volatile @Nullable ArchiveWriter writer;
  private volatile @Nullable BaseUpload upload;
  private volatile @Nullable String segmentError;
  private volatile @Nullable String baseError;
  private volatile long stepBeganMillis;

  /** When the oldest entry that isn't archived was applied, as far as the backlog last knew. */
  private volatile long behindSinceMillis;

  private volatile List<BaseRef> retained = List.of();

  WriterTerm(
      Segment.Author author,
      ArchiveHost host,
      ArchiveFeed feed,
      NodeStore store,
      BackupWorkspace workspace,
      InstantSource wall) {
    this.author = author;
    this.host = host;
    this.feed = feed;
    this.store = store;
    this.workspace = workspace;
    this.wall = wall;
    this.inspector = new Inspector(feed::elapsedMillis);
    this.beganIndex = feed.backlog().lastIndex();
    this.stepBeganMillis = feed.elapsedMillis();
    this.behindSinceMillis = stepBeganMillis;
  }

  void start() {
    feed.setWriter(segmentThread);
    segmentThread.start();
  }

  /** Returns whether this node still leads in this term, and the cluster still has this archive. */
  boolean isCurrent() {
    ArchiveRecord record = feed.enabled();
    return !ended
        && host.leadingTerm() == author.term()
        && record != null
        && record.id().equals(author.archiveId());
  }

  private void run() {
    long retryMillis = RETRY_MILLIS_MIN;
    try (Closeable _ = this::release) {
      while (isCurrent()) {
        try {
          if (!step()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS));
          }
          retryMillis = RETRY_MILLIS_MIN;
        } catch (IOException | RuntimeException e) {
          segmentError = failed("the archive", e, segmentError);
          TimeUnit.MILLISECONDS.sleep(retryMillis);
          retryMillis = Math.min(2 * retryMillis, RETRY_MILLIS_MAX);
        }
      }
    } catch (IOException | InterruptedException e) {
      LOG.warn("the archive's writer did not end cleanly", e);
    }
  }

  private boolean step() throws IOException {
    stepBeganMillis = elapsedMillis();
    ArchiveWriter current = writer;
    if (current == null) {
      current =
          new ArchiveWriter(author, this, store.get(), feed.backlog(), workspace, feed.gate());
      writer = current;
      Recurring.run(
          retentionThread,
          "prune the archive",
          UPKEEP_MILLIS,
          new Upkeep(new Retention(store.get())));
      ObjectStore inspected = store.get();
      Recurring.run(inspectionThread, "inspect the archive", IDLE_MILLIS, () -> inspect(inspected));
    }
    if (inspector.storeOverwrites()) {
      throw new IOException(StoreRequirements.OVERWRITES); // A put could replace a fence.
    }
    if (archivedIndex() < flushIndex) {
      current.hurry();
    }
    boolean worked = current.step();
    if (segmentError != null) {
      LOG.info("the archive can be written again");
      segmentError = null;
    }
    return worked;
  }

  private void inspect(ObjectStore inspected) {
    Tail tail = tail();
    while (!ended
        && tail.segment() != null
        && inspector.step(inspected, tail.segment().base(), tail.number())) {
      tail = tail();
    }
  }

  private String failed(String what, Exception e, @Nullable String previous) {
    if (isCurrent()) {
      store.countFailure();
      if (previous == null) {
        LOG.warn("this node can't write {}, and keeps trying: {}", what, Causes.message(e));
      }
    }
    return Causes.message(e);
  }

  private void release() throws IOException {
    end();
    ArchiveWriter last = writer;
    if (last != null) {
      last.close();
    }
  }

  /** Lets the threads end, without waiting for them. */
  void end() {
    ended = true;
    baseThread.shutdown();
    retentionThread.shutdownNow();
    inspectionThread.shutdownNow();
    BaseUpload running = upload;
    if (running != null) {
      running.cancel();
    }
  }

  /** Archives what has been applied, if that takes only a moment, and ends. */
  void finish(long timeoutMillis) throws InterruptedException {
    long deadline = elapsedMillis() + timeoutMillis;
    flushIndex = feed.backlog().lastIndex();
    while (archivedIndex() < flushIndex
        && isCurrent()
        && error() == null
        && elapsedMillis() < deadline) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    end();
    var _ = baseThread.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public ArchiveRecord record() {
    return host.read(view -> Objects.requireNonNull(ArchiveRecord.of(view)));
  }

  @Override
  public boolean log(ArchiveCommand command) {
    return isCurrent() && host.log(command);
  }

  @Override
  public boolean isOutdated(BaseRef base, long archivedIndex) {
    return inspector.damageOf(base) != null
        || feed.hasNewKeys(base, archivedIndex)
        || (feed.isBaseRequestedAfter(base) && BaseSchedule.mayReplace(base, wallMillis()));
  }

  @Override
  public boolean trusts(BaseRef base) {
    return inspector.trusts(base);
  }

  @Override
  public CompletableFuture<BaseRef> writeBase(long firstSegment) {
    BaseUpload begun = new BaseUpload();
    upload = begun;
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            BaseRef base = begun.write(workspace, store.get(), author, firstSegment, wallMillis());
            LOG.info("archived a base of {} bytes at index {}", base.sizeBytes(), base.index());
            baseError = null;
            return base;
          } catch (IOException | RuntimeException e) {
            baseError =
                ArchiveStatus.BASE_FAILED + ": " + failed("a base to the archive", e, baseError);
            throw new CompletionException(e);
          } finally {
            upload = null;
          }
        },
        baseThread);
  }

  @Override
  public long elapsedMillis() {
    return feed.elapsedMillis();
  }

  @Override
  public long wallMillis() {
    return wall.millis();
  }

  /** Returns what is wrong at the moment, or null. */
  @Nullable String error() {
    String failure = segmentError;
    if (failure != null) {
      return failure;
    }
    long silentMillis = elapsedMillis() - stepBeganMillis;
    if (silentMillis > SILENT_MILLIS) {
      return "the store has not responded for %d s".formatted(silentMillis / 1_000);
    }
    String damage = damageOf(tail());
    if (damage != null) {
      return damage + "; " + Objects.requireNonNullElse(baseError, ArchiveStatus.BASE_PENDING);
    }
    ArchiveWriter current = writer;
    return current != null && current.isSlow() ? ReplyGate.SLOW : baseError;
  }

  private @Nullable String damageOf(Tail tail) {
    return tail.segment() == null ? null : inspector.damageOf(tail.segment().base());
  }

  /**
   * Returns the lag. Must be called regularly, because a full backlog forgets its oldest entries.
   */
  long measureLagMillis() {
    long now = elapsedMillis();
    if (archivedIndex() >= 0 && feed.backlog().follows(archivedIndex())) {
      behindSinceMillis = now - Math.max(0, feed.backlog().waitedMillis(now));
    }
    return Math.max(inheritedLagMillis(), now - behindSinceMillis);
  }

  /** A restart applies old entries anew, so only the tail shows how long an outage has lasted. */
  private long inheritedLagMillis() {
    Tail.Header last = tail().segment();
    return last == null || last.author().equals(author) || error() == null
        ? 0
        : Math.max(0, wallMillis() - last.writtenMillis());
  }

  ArchiveStatus status(NodeName self) {
    // Progress is reported only together with the keys of older objects, lest one be destroyed.
    Tail tail = retained.isEmpty() ? Tail.EMPTY : tail();
    Tail.Header last = tail.segment();
    BaseUpload running = upload;
    List<BaseRef> bases =
        Stream.concat(retained.stream(), Stream.ofNullable(last).map(Tail.Header::base)).toList();
    boolean damaged = damageOf(tail) != null;
    return new ArchiveStatus(
        self.value(),
        store.url(),
        /* writing= */ true,
        last == null || damaged ? -1 : last.lastIndex(),
        Math.max(0, feed.backlog().lastIndex() - (last == null ? beganIndex : last.lastIndex())),
        measureLagMillis(),
        tail.number(),
        last == null || damaged
            ? null
            : new ArchiveStatus.Base(
                last.base().index(), last.base().createdMillis(), last.base().sizeBytes()),
        running == null ? null : running.progress(),
        error(),
        inspector.recentDamage(),
        store.failures(),
        bases.stream().flatMap(feed::masterKeysSince).distinct().sorted().toList(),
        last != null && bases.stream().allMatch(feed::hasSeenAllSince),
        bases.stream().anyMatch(base -> base.masterKeyId() == null));
  }

  private Tail tail() {
    ArchiveWriter current = writer;
    return current == null ? Tail.EMPTY : current.archived();
  }

  private long archivedIndex() {
    Tail.Header last = tail().segment();
    return last == null ? -1 : last.lastIndex();
  }

  /** Follows the chain's bases. Once an hour, it prunes an archive that is complete. */
  private final class Upkeep implements Runnable {
    private final Retention retention;
    private long dueMillis = Long.MIN_VALUE;

    Upkeep(Retention retention) {
      this.retention = retention;
    }

    @Override
    public void run() {
      Tail tail = tail();
      if (tail.segment() == null || segmentError != null) {
        return;
      }
      BaseRef base = tail.segment().base();
      try {
        if (!retained.contains(base)) {
          retained = retention.namedBases(base);
        }
        if (elapsedMillis() >= dueMillis && inspector.isComplete(base)) {
          dueMillis = elapsedMillis() + RETENTION_MILLIS;
          retention.prune(base, tail.number());
          retained = retention.namedBases(base);
        }
      } catch (IOException e) {
        if (!ended) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }
}
