package io.tidemark.node.recovery.archive;

import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.recovery.archive.restore.ArchiveReader;
import io.tidemark.node.recovery.archive.restore.RestoreClock;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A member's part in archiving. It runs a writer while this node leads a cluster that archives, and
 * tests whether this node could write. Threads start when needed. Thread-safe.
 */
public final class Archiver implements ArchiveControl, AutoCloseable {

  private static final long CHECK_MILLIS_MAX = 2_000;
  private static final long FLUSH_MILLIS_MAX = 1_000;
  private static final int PROBES_MAX = 4;

  private final NodeName self;
  private final ArchiveHost host;
  private final ArchiveFeed feed;
  private final NodeStore store;
  private final ProbeNames names = new ProbeNames();
  private final StandbyCheck standby;
  private final @Nullable ArchiveLocation location;
  private final @Nullable String address;
  private final RecordedLocations locations;
  private final @Nullable ArchiveComparison comparison;
  private final BackupWorkspace workspace;
  private final InstantSource wall;
  private final RandomGenerator random;

  /** Bounds the threads that a silent store can hold. */
  private final Semaphore probes = new Semaphore(PROBES_MAX);

  private volatile @Nullable WriterTerm term;
  private volatile boolean failing;
  private volatile boolean closed;

  public Archiver(
      NodeConfig config,
      ArchiveHost host,
      ArchiveFeed feed,
      BackupWorkspace workspace,
      MasterKeys keys,
      InstantSource wall,
      RandomGenerator random) {
    this.self = config.name();
    this.host = host;
    this.feed = feed;
    this.location = config.archive();
    this.address = location == null ? null : location.address();
    this.locations =
        new RecordedLocations(
            host, self, Objects.requireNonNullElse(address, ""), feed::elapsedMillis);
    this.store = new NodeStore(location, locations::require);
    ArchiveReader reader =
        new ArchiveReader(
            keys, NodeFile.ARCHIVE_REPLAY.in(config.dataDir()), RestoreClock.ofMachine());
    this.comparison =
        location == null ? null : new ArchiveComparison(host, store, location, reader);
    this.workspace = workspace;
    this.wall = wall;
    this.random = random;
    this.standby = new StandbyCheck(this::checkRoutinely, feed::elapsedMillis);
  }

  /** Follows leadership and the record. One thread calls it at short intervals. Never blocks. */
  public void poll() {
    if (comparison != null && !closed) {
      feed.guard()
          .poll(host.leadingTerm(), comparison, task -> threads("history").newThread(task).start());
    }
    WriterTerm current = term;
    if (current != null && !current.isCurrent()) {
      current.end();
      current = null;
      term = null;
    }
    failing = current != null && current.error() != null;
    ArchiveRecord record = feed.enabled();
    if (record == null || closed) {
      standby.reset(UNTESTED);
      return;
    }
    if (host.voters().contains(self)) {
      standby.expect(record.chain().locations());
      standby.poll();
    } else {
      standby.reset("");
    }
    feed.gate().expire();
    long leading = host.leadingTerm();
    if (leading < 0) {
      feed.gate().abandon();
    } else if (current == null) {
      begin(record, leading);
    } else {
      current.measureLagMillis();
      locations.poll(store);
    }
  }

  /** Also loads the store's client before an election. */
  private CompletableFuture<StoreProbe.Result> checkRoutinely() {
    return start(() ->
        StoreProbe.checkRoutinely(store.get(), names, record().orElseThrow(), feed::elapsedMillis));
  }

  @Override
  public String localFault() {
    return feed.enabled() == null ? "" : standby.fault();
  }

  /** Returns whether replies wait for the archive. Reads only a volatile field. */
  public boolean isSync() {
    ArchiveRecord record = feed.enabled();
    return record != null && record.isGated();
  }

  private void begin(ArchiveRecord record, long leading) {
    if (!host.read(view -> view.cluster().current().containsKey(self))) {
      return; // It can log nothing before it has registered.
    }
    String clusterId = host.read(view -> view.cluster().clusterId());
    Segment.Author author =
        new Segment.Author(record.id(), clusterId, leading, random.nextLong(1, Long.MAX_VALUE));
    WriterTerm begun = new WriterTerm(author, host, feed, store, workspace, wall);
    term = begun;
    begun.start();
  }

  /** Returns whether this node leads, and fails to write. Reads only a volatile field. */
  public boolean isFailing() {
    return failing;
  }

  /** Completes with whether a voter can write the archive now, or with true if there is none. */
  public CompletableFuture<Boolean> canWrite(NodeName voter) {
    return feed.enabled() == null
        ? CompletableFuture.completedFuture(true)
        : host.probe(voter, null, CHECK_MILLIS_MAX)
            .handle((result, thrown) -> thrown == null && result.error() == null);
  }

  /**
   * Tests this node's store. Never blocks.
   *
   * @param race names the object that all voters try to create; null to check the existing archive
   */
  public CompletableFuture<StoreProbe.Result> probe(@Nullable UUID race) {
    if (race != null) {
      return start(() -> StoreProbe.race(store.unchecked(), race));
    }
    return start(
            () -> StoreProbe.check(store.get(), names, record().orElseThrow(), feed::elapsedMillis))
        .whenComplete((result, _) -> {
          if (result == null || result.error() != null) {
            standby.hurry();
          }
        });
  }

  /**
   * Returns why a node that is to vote can't write the archive. Blocks and throws like {@link
   * AdmissionCheck#run}.
   */
  public Optional<String> faultOf(AdmissionCheck.Candidate candidate) {
    return feed.enabled() == null ? Optional.empty() : AdmissionCheck.run(store, names, candidate);
  }

  /** Takes the leader's {@link AdmissionCheck}. Never blocks. */
  public CompletableFuture<StoreProbe.Result> probeAsCandidate(UUID marker) {
    return AdmissionCheck.respond(location, marker);
  }

  private interface StoreTest {
    StoreProbe.Result run() throws IOException, InterruptedException;
  }

  private CompletableFuture<StoreProbe.Result> start(StoreTest test) {
    if (!probes.tryAcquire()) {
      return CompletableFuture.completedFuture(
          StoreProbe.Result.failed("the store has not responded to earlier tests"));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return test.run();
          } catch (IOException | InterruptedException e) {
            return StoreProbe.Result.failed(Causes.message(e));
          } finally {
            probes.release();
          }
        },
        task -> threads("probe").newThread(task).start());
  }

  @Override
  public String prepare() {
    try {
      return EnableCheck.run(host, store.get(), record().orElse(null));
    } catch (IOException e) {
      throw EnableCheck.unusable(self, Causes.message(e));
    }
  }

  private Optional<ArchiveRecord> record() {
    return host.read(view -> Optional.ofNullable(ArchiveRecord.of(view)));
  }

  @Override
  public ArchiveStatus localStatus() {
    WriterTerm current = term;
    return current == null || !current.isCurrent()
        ? ArchiveStatus.idle(self.value(), store.url(), store.failures())
        : current.status(self);
  }

  @Override
  public ArchiveStatus status() {
    try {
      return host.leaderStatus().join();
    } catch (CompletionException e) {
      throw ProblemException.unavailable(
          Problem.Code.NO_QUORUM,
          "no leader has reported the archive's status: " + Causes.message(e));
    }
  }

  /** Returns what this node knows, which is only its location unless it leads. Never blocks. */
  public HistoryStatus localHistory() {
    return new HistoryStatus(
        address, feed.guard().doubt(), term == null ? List.of() : locations.strayVoters());
  }

  @Override
  public HistoryStatus history() {
    return host.historyOf(null).join();
  }

  /** Stops within a bounded time. A leader first archives what it has applied, if it can. */
  @Override
  public void close() {
    closed = true;
    try (store) {
      WriterTerm current = term;
      if (current != null) {
        current.finish(FLUSH_MILLIS_MAX);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static ThreadFactory threads(String job) {
    return Thread.ofPlatform().daemon().name("tidemark-archive-" + job).factory();
  }
}
