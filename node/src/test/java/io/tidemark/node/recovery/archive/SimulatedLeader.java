package io.tidemark.node.recovery.archive;

import io.tidemark.archive.BaseRef;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.archive.ArchiveSimulation.Happening;
import io.tidemark.node.recovery.archive.ArchiveSimulation.Mutant;
import io.tidemark.node.recovery.archive.restore.ArchiveReader;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.EntryReplay;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One term of a cluster, with the real core, feed, gate and writer. Raft is a list of committed
 * entries. A deposed leader keeps writing, but can't add to that list.
 */
final class SimulatedLeader implements ArchiveWriter.Leader {
  static final String ARCHIVE_ID = "archive";

  private static final NodeName NODE = new NodeName("n1");
  private static final ClusterSecret SECRET = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
  private static final long REPLY_MILLIS_MAX = 1_500;

  private final ArchiveSimulation simulation;
  private final Consumer<MemoryStore> origin;
  private final List<AppliedEntry> log;
  private final MemoryStore state = new MemoryStore();
  private final EntryReplay replay = new EntryReplay(MasterKeys.NONE);
  private final Queue<Runnable> uploads = new ArrayDeque<>();
  private final ArchiveFeed feed;
  private final Segment.Author author;
  private final ArchiveWriter writer;
  private final Retention retention;
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private int applied;

  /**
   * Wins the next term.
   *
   * @param origin fills a store with the state before the log
   */
  SimulatedLeader(
      ArchiveSimulation simulation, Consumer<MemoryStore> origin, List<AppliedEntry> log) {
    this.simulation = simulation;
    this.origin = origin;
    this.log = log;
    origin.accept(state);
    // A node that has installed a snapshot has none of the entries before it.
    int snapshot = simulation.oneIn(3) ? log.size() : 0;
    while (applied < snapshot) {
      state.writeOnly(tables -> replay.apply(tables, log.get(applied++)));
    }
    feed =
        new ArchiveFeed(
            true, () -> TimeUnit.MILLISECONDS.toNanos(simulation.millis()), Runnable::run);
    feed.readFrom(state::read);
    feed.refresh();
    long term = log.isEmpty() ? 1 : log.getLast().position().term() + 1;
    author =
        new Segment.Author(
            ARCHIVE_ID,
            state.read(View::cluster).clusterId(),
            term,
            simulation.random.nextLong(1, Long.MAX_VALUE));
    BackupWorkspace spool =
        new BackupWorkspace(
            _ -> {
              throw new AssertionError("bases are written from memory");
            },
            simulation.newFile(),
            _ -> 0);
    writer = new ArchiveWriter(author, this, simulation.store, feed.backlog(), spool, feed.gate());
    retention = new Retention(simulation.store);
    log.add(AppliedEntry.configuration(nextPosition(), Membership.ofVoters(Set.of(NODE))));
    Outcome registered =
        commit(
                new IncarnationCommand.RegisterIncarnation(
                    "process " + author.token(), SECRET, FeatureLevel.LATEST))
            .outcome();
    incarnation = ((IncarnationOutcome.IncarnationRegistered) registered).number();
  }

  SimulatedLeader electNext() {
    return new SimulatedLeader(simulation, origin, log);
  }

  /** Starts a second cluster from copies of the disks. */
  SimulatedLeader copy() {
    return new SimulatedLeader(simulation, origin, new ArrayList<>(log));
  }

  /** Starts the cluster from disks that have only the first entries of the log. */
  SimulatedLeader rolledBackTo(int entries) {
    return new SimulatedLeader(simulation, origin, new ArrayList<>(log.subList(0, entries)));
  }

  int logSize() {
    return log.size();
  }

  /** Lets the guard work as after a cold start, and returns whether it admits entries. */
  boolean passesGuard() {
    ArchiveLocation location = () -> simulation.store;
    ArchiveReader reader = new ArchiveReader(MasterKeys.NONE, simulation.newFile(), simulation);
    feed.guard()
        .poll(
            author.term(),
            new ArchiveComparison(state::read, new NodeStore(location), location, reader),
            Runnable::run);
    return feed.guard().refusal() == null || simulation.mutant == Mutant.GRANT_BEFORE_COMPARING;
  }

  /** Returns whether it is neither deposed nor halted. */
  boolean leads() {
    return log.getLast().position().term() == author.term() && record().conflict() == null;
  }

  /** Submits a command through the gate, and reports its outcome if that ever passes. */
  void submit(Command command, Consumer<Outcome> caller) {
    if (feed.gate().refusal() != null) {
      simulation.saw(Happening.ENTRY_REFUSED);
      return;
    }
    LogPosition position = nextPosition();
    Reply reply = commit(command);
    if (simulation.mutant == Mutant.REPLY_BEFORE_ARCHIVING) {
      caller.accept(reply.outcome());
      return;
    }
    var _ =
        feed.gate()
            .hold(new Submission.Committed(position, List.of(reply)), REPLY_MILLIS_MAX)
            .thenAccept(result -> {
              if (result instanceof Submission.Committed) {
                caller.accept(reply.outcome());
              }
            });
  }

  Reply commit(Command command) {
    Envelope envelope =
        new Envelope(
            NODE,
            incarnation,
            simulation.millis(),
            log.size(),
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    log.add(
        AppliedEntry.commands(nextPosition(), EntryEncoding.encode(new Entry(List.of(envelope)))));
    return catchUp().getFirst();
  }

  /** Applies the rest of the log, and returns the last entry's replies. */
  List<Reply> catchUp() {
    List<Reply> replies = List.of();
    while (applied < log.size()) {
      AppliedEntry entry = log.get(applied++);
      replies = state.write(tables -> replay.apply(tables, entry));
      feed.logged(() -> entry, replies);
    }
    return replies;
  }

  void step() {
    feed.gate().expire();
    try {
      if (record().isEnabled()) {
        writer.step();
      }
    } catch (IOException _) {
      simulation.saw(Happening.STEP_FAILED);
    }
  }

  void finishUpload() {
    if (!uploads.isEmpty()) {
      uploads.remove().run();
    }
  }

  void prune() {
    Tail tail = writer.archived();
    try {
      if (tail.segment() != null) {
        retention.prune(tail.segment().base(), tail.number());
      }
    } catch (IOException _) {
      simulation.saw(Happening.PRUNING_FAILED);
    }
  }

  private LogPosition nextPosition() {
    return new LogPosition(author.term(), log.size() + 1);
  }

  @Override
  public ArchiveRecord record() {
    return state.read(view -> Objects.requireNonNull(ArchiveRecord.of(view)));
  }

  @Override
  public boolean log(ArchiveCommand command) {
    // The reply to a committed command can be lost.
    return leads() && commit(command).outcome() instanceof ArchiveOutcome && !simulation.oneIn(10);
  }

  @Override
  public boolean trusts(BaseRef base) {
    return true;
  }

  @Override
  public boolean isOutdated(BaseRef base, long archivedIndex) {
    return feed.hasNewKeys(base, archivedIndex);
  }

  @Override
  public CompletableFuture<BaseRef> writeBase(long firstSegment) {
    if (log.get(applied - 1).position().term() > author.term()) {
      return CompletableFuture.failedFuture(new IOException("the leader has changed"));
    }
    Path file = simulation.newFile();
    long sizeBytes = state.read(view -> SnapshotFile.write(view, file)).sizeBytes();
    BaseRef base =
        new BaseRef(firstSegment, applied, author.token(), sizeBytes, wallMillis(), null);
    return CompletableFuture.supplyAsync(() -> upload(base, file), uploads::add);
  }

  private BaseRef upload(BaseRef base, Path file) {
    try {
      simulation.store.upload(base.key(), base.sizeBytes(), out -> Files.copy(file, out));
      return base;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long elapsedMillis() {
    return simulation.millis();
  }

  @Override
  public long wallMillis() {
    return simulation.millis();
  }
}
