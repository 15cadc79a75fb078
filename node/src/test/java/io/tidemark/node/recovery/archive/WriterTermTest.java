package io.tidemark.node.recovery.archive;

import static io.tidemark.node.cluster.peer.FakePeers.N1;
import static io.tidemark.node.recovery.archive.ScriptedLeader.AUTHOR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Fence;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.recovery.backup.BackupSource;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.replica.apply.AppliedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new leader reports about master keys and lag. All bases are under its key, A. */
final class WriterTermTest {
  private static final MasterKey A = MasterKey.generate();
  private static final MasterKey B = MasterKey.generate();
  private static final Segment.Author FORMER_LEADER =
      new Segment.Author("archive", "cluster", 1, 11);

  /** A rotation from A to B and back, with no base in between. */
  private static final List<AppliedEntry> ROTATIONS =
      List.of(entry(11, A), entry(12, B), entry(13, A));

  private final TestingClock clock = new TestingClock();
  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");
  private final InMemoryStore store = new InMemoryStore(clock);
  private final ArchiveFeed feed = new ArchiveFeed(true, ticker, Runnable::run);
  private final Host host = new Host();
  private long fence;

  @TempDir private Path work;

  @Test
  void aLeaderThatHasSeenEveryEntryKnowsAKeyThatNoBaseNames() throws InterruptedException {
    plant(1, 10, ROTATIONS);
    start(10, ROTATIONS);
    assertReports(Set.of(A.id(), B.id()), true);
  }

  @Test
  void aLeaderThatStartedAfterAnyRetainedBaseMayHaveMissedAKey() throws InterruptedException {
    plant(1, 10, ROTATIONS);
    plant(2, 13, List.of());
    start(13, List.of());
    assertReports(Set.of(A.id()), false);
  }

  @Test
  void aKeyIsReleasedOnceTheBasesBeforeItsLastUseAreDeleted() throws InterruptedException {
    plant(2, 13, List.of());
    start(10, ROTATIONS);
    assertReports(Set.of(A.id()), true);
  }

  @Test
  void aRestoredClusterHasNotSeenTheEntriesBeforeItsFence() throws InterruptedException {
    plant(1, 10, ROTATIONS);
    fence = 2;
    store.overwrite(ArchiveKeys.segment(fence), new Fence(fence, ChainLink.NO_HASH).encode());
    plant(3, 1, List.of());
    start(1, List.of());
    assertReports(Set.of(A.id()), false);
  }

  @Test
  void aLeaderThatCannotWriteCountsTheLagFromTheLastSegment() throws InterruptedException {
    plant(1, 10, ROTATIONS);
    start(10, ROTATIONS);
    clock.stepMillis(40_000);
    store.before((operation, _) -> {
      if (operation == InMemoryStore.Operation.PUT) {
        throw new IOException("denied");
      }
    });
    WriterTerm term = newTerm();
    term.start();
    try {
      Awaitility.await().until(() -> term.measureLagMillis() == 40_000);
    } finally {
      term.end();
      term.finish(5_000);
    }
  }

  private static AppliedEntry entry(long index, MasterKey key) {
    return AppliedEntry.commands(
        new LogPosition(1, index), EncryptedEntry.encrypt(new byte[1], DataKey.generate(key)));
  }

  /** Stores a base, and a segment with the entries after it. */
  private void plant(long number, long baseIndex, List<AppliedEntry> entries) {
    BaseRef base = new BaseRef(number, baseIndex, FORMER_LEADER.token(), 1, clock.millis(), A.id());
    List<ArchivedEntry> archived =
        entries.stream().map(each -> new ArchivedEntry(each, 0)).toList();
    Segment segment =
        new Segment(
            number,
            ChainLink.NO_HASH,
            FORMER_LEADER,
            clock.millis(),
            base,
            0,
            baseIndex + 1,
            archived);
    store.overwrite(base.key(), new byte[1]);
    store.overwrite(ArchiveKeys.segment(number), segment.encode());
  }

  private void start(long snapshotIndex, List<AppliedEntry> applied) {
    ArchiveChain chain =
        new ArchiveChain(fence, fence, List.of(new ArchiveChain.Writer(FORMER_LEADER.token(), 13)));
    ArchiveRecord record =
        new ArchiveRecord(
            AUTHOR.archiveId(),
            ArchiveMode.ASYNC,
            null,
            false,
            chain,
            null,
            ArchiveRecord.RestoreMark.NONE);
    log.store()
        .writeOnly(tables -> {
          tables.table(ArchiveRecord.TABLE).put(OneRow.KEY, record);
          EncryptionRules.adopt(tables, DataKey.generate(A).wrapped());
        });
    feed.readFrom(host);
    feed.stateReplaced(snapshotIndex);
    applied.forEach(entry -> feed.logged(() -> entry, List.of()));
  }

  private WriterTerm newTerm() {
    BackupSource none =
        _ -> {
          throw new IOException("bases are planted");
        };
    return new WriterTerm(
        AUTHOR, host, feed, new NodeStore(store), new BackupWorkspace(none, work, _ -> 0), clock);
  }

  private void assertReports(Set<String> keys, boolean complete) throws InterruptedException {
    WriterTerm term = newTerm();
    assertEquals(false, term.status(N1).masterKeysComplete());
    term.start();
    try {
      ArchiveStatus status =
          Awaitility.await().until(() -> term.status(N1), each -> each.base() != null);
      assertEquals(keys, Set.copyOf(status.masterKeys()));
      assertEquals(complete, status.masterKeysComplete());
    } finally {
      term.end();
      term.finish(5_000);
    }
  }

  private final class Host implements ArchiveHost {
    @Override
    public <R> R read(Function<? super View, R> query) {
      return log.store().read(query);
    }

    @Override
    public long leadingTerm() {
      return AUTHOR.term();
    }

    @Override
    public boolean log(ArchiveCommand command) {
      return true;
    }

    @Override
    public CompletableFuture<HistoryStatus> historyOf(@Nullable NodeName voter) {
      return CompletableFuture.completedFuture(HistoryStatus.UNKNOWN);
    }

    @Override
    public Set<NodeName> voters() {
      return Set.of(N1);
    }

    @Override
    public CompletableFuture<ArchiveStatus> leaderStatus() {
      throw new AssertionError("a writer calls no peer");
    }

    @Override
    public CompletableFuture<StoreProbe.Result> probe(
        NodeName voter, @Nullable UUID race, long timeoutMillis) {
      throw new AssertionError("a writer calls no peer");
    }
  }
}
