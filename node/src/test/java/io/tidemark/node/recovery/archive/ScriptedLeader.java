package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.recovery.backup.BackupSource;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.replica.apply.AppliedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A leader in term 2 whose log, bases and time a test drives. */
final class ScriptedLeader implements ArchiveWriter.Leader {
  static final Segment.Author AUTHOR = new Segment.Author("archive", "cluster", 2, 22);
  static final long BACKLOG_BYTES = 100_000;

  final TestingClock clock = new TestingClock();
  final InMemoryStore store = new InMemoryStore(clock);
  final Backlog backlog = new Backlog(BACKLOG_BYTES);
  final ReplyGate gate = new ReplyGate(clock::millis, Runnable::run);
  final List<ArchiveCommand> logged = new ArrayList<>();
  final ArchiveWriter writer;
  ArchiveChain chain = new ArchiveChain(0, 0, List.of());
  long term = AUTHOR.term();
  long index;
  int basesBegun;
  long damagedSegment;
  long keyChangeIndex = -1;
  CompletableFuture<Void> upload = CompletableFuture.completedFuture(null);

  ScriptedLeader(Path work) {
    BackupSource none =
        _ -> {
          throw new IOException("bases are scripted");
        };
    writer =
        new ArchiveWriter(
            AUTHOR, this, store, backlog, new BackupWorkspace(none, work, _ -> 0), gate);
  }

  static ArchivedEntry entry(long term, long index) {
    return new ArchivedEntry(
        AppliedEntry.commands(new LogPosition(term, index), new byte[1_000]), -index);
  }

  /** Applies an entry, and returns its reply. */
  CompletableFuture<Submission> apply() {
    backlog.add(entry(term, ++index), true, clock.millis());
    return gate.hold(new Submission.Committed(new LogPosition(term, index), List.of()), 1_500);
  }

  /** Lets time pass, and then the writer work until it is idle. */
  void runAfter(long millis) throws IOException {
    clock.stepMillis(millis);
    for (int idle = 0; idle < 2; ) {
      idle = writer.step() ? 0 : idle + 1;
    }
  }

  void plant(ChainLink link) {
    store.overwrite(ArchiveKeys.segment(link.number()), link.encode());
  }

  Segment segment(long number) throws IOException {
    return (Segment) ChainLink.decode(number, store.get(ArchiveKeys.segment(number)).orElseThrow());
  }

  Segment last() throws IOException {
    return segment(writer.archived().number());
  }

  List<ArchiveConflict> conflicts() {
    return logged.stream()
        .filter(ArchiveCommand.Halt.class::isInstance)
        .map(halt -> ((ArchiveCommand.Halt) halt).conflict())
        .toList();
  }

  @Override
  public ArchiveRecord record() {
    return new ArchiveRecord(
        AUTHOR.archiveId(),
        ArchiveMode.ASYNC,
        null,
        false,
        chain,
        null,
        ArchiveRecord.RestoreMark.NONE);
  }

  @Override
  public boolean log(ArchiveCommand command) {
    return logged.add(command);
  }

  @Override
  public boolean trusts(BaseRef base) {
    return base.firstSegment() > damagedSegment;
  }

  @Override
  public boolean isOutdated(BaseRef base, long archivedIndex) {
    return !trusts(base) || (base.index() < keyChangeIndex && keyChangeIndex <= archivedIndex);
  }

  @Override
  public CompletableFuture<BaseRef> writeBase(long firstSegment) {
    basesBegun++;
    BaseRef base = new BaseRef(firstSegment, index, AUTHOR.token(), 1, clock.millis(), null);
    return upload.thenApply(_ -> {
      store.overwrite(base.key(), new byte[1]);
      return base;
    });
  }

  @Override
  public long elapsedMillis() {
    return clock.millis();
  }

  @Override
  public long wallMillis() {
    return clock.millis();
  }
}
