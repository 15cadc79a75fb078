package io.tidemark.node.recovery.archive.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Fence;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.recovery.archive.restore.ArchiveRestore.Flag;
import io.tidemark.node.recovery.archive.restore.ReplayReport.Exactness;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveRestoreTest {

  private final List<MasterKey> keys = new ArrayList<>();
  private final TestArchive archive;
  private final InMemoryStore store;
  private final ArchiveRestore restore;
  private final BaseRef firstBase;
  private final Path out;
  private final Path file;

  /** Starts with three segments. The base lies within the first. */
  ArchiveRestoreTest(@TempDir Path directory) throws IOException {
    out = Files.createDirectory(directory.resolve("out"));
    file = out.resolve("restored");
    archive = new TestArchive(directory);
    store = archive.store;
    restore = new ArchiveRestore(store, () -> keys, Progress.NONE, archive);
    firstBase = archive.writeBase();
    for (int i = 0; i < 3; i++) {
      archive.grow();
    }
  }

  @Test
  void verifyingChangesNothing() throws IOException {
    store.before(
        (operation, _) -> assertTrue(operation == Operation.GET || operation == Operation.LIST));
    ReplayReport report = restore.verify(out);
    assertEquals(firstBase.index() + 3, report.cluster().applied().index());
    assertNull(report.fence());
    assertEquals(List.of(), DurableFiles.list(out));
  }

  @Test
  void anExportOnlyReadsAndReportsTheAge() throws IOException {
    store.before(
        (operation, _) -> assertTrue(operation == Operation.GET || operation == Operation.LIST));
    archive.sleep(Duration.ofHours(2));
    assertEquals(Duration.ofHours(2), restore.export(file, false).age());
    assertEquals(List.of(file), DurableFiles.list(out));
  }

  @Test
  void anExportCanStopBeforeAnyDamagedSegment() throws IOException {
    for (int number = 1; number <= 3; number++) {
      corrupt(ArchiveKeys.segment(number));
      assertThrows(BrokenArchiveException.class, () -> restore.export(file, false));
      ReplayReport report = restore.export(file, true);
      assertEquals(firstBase.index() + number - 1, report.cluster().applied().index());
      assertTrue(report.warnings().getFirst().contains(ArchiveKeys.segment(number)));
      corrupt(ArchiveKeys.segment(number)); // Flips the bit back.
    }
  }

  @Test
  void anExportNeverGoesBackAcrossAFence() throws IOException {
    assertRestoresExactly();
    store.overwrite(ArchiveKeys.segment(5), new byte[200]);
    assertThrows(BrokenArchiveException.class, () -> restore.export(file, true));
  }

  @Test
  void theCallerCanPreventTheFence() {
    assertThrows(
        CancellationException.class,
        () ->
            restore.restore(
                file,
                Set.of(),
                _ -> {
                  throw new CancellationException();
                }));
    assertEquals(3, store.keys(ArchiveKeys.SEGMENTS).size());
  }

  @Test
  void aRepeatedRestoreReusesTheFenceAndMayAddThePromise() throws IOException {
    assertRestores(Exactness.UNCONFIRMED);
    assertRestoresExactly();
    assertEquals(4, store.keys(ArchiveKeys.SEGMENTS).size());
  }

  @Test
  void anAsyncArchiveIsNotExact() throws IOException {
    archive.setMode(ArchiveMode.ASYNC);
    archive.finishChange();
    archive.grow();
    assertRestores(Exactness.ASYNC, Flag.NEVER_FORCED);
  }

  @Test
  void aSecondRestoreOfAnAsyncArchiveWarnsOfTheFirst() throws IOException {
    archive.setMode(ArchiveMode.ASYNC);
    archive.finishChange();
    archive.grow();
    assertEquals(List.of(), assertRestores(Exactness.ASYNC).warnings());
    assertTrue(assertRestores(Exactness.ASYNC).warnings().getFirst().contains("RAISED BY"));
  }

  @Test
  void theTailOfALongArchiveIsFoundInFewListingsDespiteHolesAndStrayObjects() throws IOException {
    for (long number = 4; number <= 200_000; number++) {
      store.overwrite(ArchiveKeys.segment(number), new byte[0]);
    }
    store.overwrite(ArchiveKeys.segment(900_000), new byte[0]);
    store.overwrite(ArchiveKeys.SEGMENTS + "notes", new byte[0]);
    AtomicInteger listings = new AtomicInteger();
    store.before((_, _) -> listings.incrementAndGet());
    assertEquals(900_000, new Chain(store, Progress.NONE, archive).tail(null).number());
    assertTrue(listings.get() < 20, listings::toString);
  }

  @Test
  void aChangeOfModeThatArrivesJustBeforeTheFenceIsNotExact() throws IOException {
    archive.setMode(ArchiveMode.ASYNC);
    growBeforePuts(1);
    assertRestores(Exactness.CHANGING, Flag.NEVER_FORCED, Flag.FENCE_LIVE);
  }

  @Test
  void aRecentArchiveIsWatchedBeforeItIsFenced() throws IOException {
    archive.sleep(Duration.ofMinutes(5));
    long before = archive.millis();
    assertRestoresExactly();
    assertEquals(ArchiveRestore.SILENCE_MIN.toMillis(), archive.millis() - before);
  }

  @Test
  void anOldArchiveIsFencedAtOnce() throws IOException {
    archive.sleep(Duration.ofHours(1));
    long before = archive.millis();
    assertRestoresExactly();
    assertEquals(before, archive.millis());
  }

  @Test
  void anIdleClusterIsNotFenced() throws IOException {
    long heartbeatMillis = archive.millis() + 10_000;
    store.before((_, _) -> {
      if (archive.millis() >= heartbeatMillis) {
        archive.writeSegment();
      }
    });
    assertRefused(RestoreRefusedException.class, "--fence-live");
  }

  @Test
  void aClusterThatWakesAtTheLastMomentIsNotFenced() throws IOException {
    growBeforePuts(1);
    assertRefused(RestoreRefusedException.class, "--fence-live");
  }

  @Test
  void fencingALiveClusterKeepsAllThatItArchived() throws IOException {
    growBeforePuts(20);
    assertEquals(24, assertRestores(Exactness.EXACT, Flag.NEVER_FORCED, Flag.FENCE_LIVE).fence());
  }

  @Test
  void whatALiveClusterArchivesDuringTheReplayIsCheckedBeforeTheFence() {
    store.after((_, key) -> {
      if (key.equals(firstBase.key())) {
        archive.changeKey(MasterKey.generate());
        archive.grow();
      }
    });
    assertThrows(MissingKeyException.class, () -> restore.restore(file, Set.of(Flag.FENCE_LIVE)));
    assertFalse(restore.mayHaveFenced());
  }

  @Test
  void aBreakDuringTheRestoreStartsOverAtItsBase() throws IOException {
    archive.bindRef();
    archive.unwritten.clear();
    BaseRef base = archive.writeBase();
    growBeforePuts(1);
    assertEquals(base, assertRestores(Exactness.UNCONFIRMED, Flag.FENCE_LIVE).base());
  }

  @Test
  void lostResponsesAreRetried() throws IOException {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    store.after((operation, key) -> {
      if (seen.add(operation + key)) {
        throw new IOException("lost");
      }
    });
    assertEquals(4, assertRestoresExactly().fence());
  }

  @Test
  void aFailureAfterTheFenceIsReportedAndCanBeRepeated() throws IOException {
    store.after((operation, key) -> {
      if (operation == Operation.PUT && key.startsWith(ArchiveKeys.SEGMENTS)) {
        store.goDown();
      }
    });
    assertThrows(IOException.class, () -> restore.restore(file, Set.of()));
    assertTrue(restore.mayHaveFenced());
    assertEquals(List.of(), DurableFiles.list(out));
    store.heal();
    assertEquals(4, assertRestoresExactly().fence());
  }

  @Test
  void noFileIsWrittenIfTheArchiveContinuesAfterTheFence() {
    store.after((operation, key) -> {
      if (operation == Operation.PUT && key.startsWith(ArchiveKeys.SEGMENTS)) {
        store.overwrite(ArchiveKeys.segment(5), new byte[200]);
      }
    });
    assertThrows(
        RestoreRefusedException.class, () -> restore.restore(file, Set.of(Flag.FENCE_LIVE)));
    assertFalse(Files.exists(file));
  }

  @Test
  void aMissingSegmentIsRefused() throws IOException {
    store.delete(ArchiveKeys.segment(2));
    assertRefused(BrokenArchiveException.class, ArchiveKeys.segment(2) + " is missing");
  }

  @Test
  void aSegmentThatWasCutToTheSizeOfAFenceIsNoFence() {
    store.overwrite(ArchiveKeys.segment(3), new byte[Fence.BYTES]);
    assertThrows(BrokenArchiveException.class, () -> restore.restore(file, Set.of()));
  }

  @Test
  void aCorruptSegmentIsRefused() throws IOException {
    corrupt(ArchiveKeys.segment(2));
    assertRefused(BrokenArchiveException.class, ArchiveKeys.segment(2) + " is corrupt");
  }

  @Test
  void aSegmentOfAnotherHistoryIsRefused() throws IOException {
    Segment last = (Segment) ChainLink.decode(3, store.get(ArchiveKeys.segment(3)).orElseThrow());
    store.overwrite(
        ArchiveKeys.segment(4),
        new Segment(
                4,
                ChainLink.NO_HASH,
                last.author(),
                0,
                firstBase,
                0,
                last.lastIndex() + 1,
                List.of())
            .encode());
    assertRefused(BrokenArchiveException.class, "doesn't follow");
  }

  @Test
  void missingEntriesAreRefused() throws IOException {
    archive.bindRef();
    archive.unwritten.clear();
    archive.writeSegment();
    assertRefused(BrokenArchiveException.class, "follows a hole");
  }

  @Test
  void anEntryThatReplaysToOtherNumbersIsRefused() throws IOException {
    archive.bindRef();
    archive.unwritten.replaceAll(entry -> new ArchivedEntry(entry.entry(), 1));
    archive.writeSegment();
    assertRefused(BrokenArchiveException.class, "other numbers");
    assertThrows(BrokenArchiveException.class, () -> restore.export(file, true));
  }

  @Test
  void holesBeforeTheBaseAndBasesThatNoSegmentNamesAreIgnored() throws IOException {
    BaseRef named = archive.writeBase();
    archive.grow();
    archive.writeBase();
    store.delete(ArchiveKeys.segment(2));
    assertEquals(named, assertRestoresExactly().base());
  }

  @Test
  void theEarlierBaseReplacesACorruptOne() throws IOException {
    corrupt(archive.writeBase().key());
    archive.grow();
    ReplayReport report = assertRestoresExactly();
    assertEquals(firstBase, report.base());
    assertEquals(1, report.warnings().size());
  }

  @Test
  void anArchiveWithoutABaseIsRefused() throws IOException {
    store.delete(firstBase.key());
    assertRefused(BrokenArchiveException.class, firstBase.key() + " is missing");
  }

  @Test
  void everyMasterKeySinceTheBaseIsNeededAndTheLastEncryptsTheFile() throws IOException {
    MasterKey former = MasterKey.generate();
    MasterKey current = MasterKey.generate();
    archive.changeKey(former);
    archive.writeBase();
    archive.grow();
    archive.changeKey(current);
    archive.writeSegment();
    assertRefused(MissingKeyException.class, former.id());
    keys.add(former);
    assertRefused(MissingKeyException.class, current.id());
    keys.add(current);
    assertEquals(current.id(), assertRestoresExactly().masterKeyId());
  }

  @Test
  void temporaryFilesHideWhatWasEncryptedAfterTheBase() throws IOException {
    keys.add(MasterKey.generate());
    archive.changeKey(keys.getFirst());
    archive.grow();
    store.before((operation, key) -> {
      if (operation == Operation.PUT && key.startsWith(ArchiveKeys.SEGMENTS)) {
        try (Stream<Path> files = Files.walk(out)) {
          for (Path each : files.filter(Files::isRegularFile).toList()) {
            String content = Files.readString(each, StandardCharsets.ISO_8859_1);
            assertFalse(content.contains("order-"), each::toString);
          }
        }
      }
    });
    assertRestoresExactly();
  }

  @Test
  void aFileThatCannotBeWrittenIsRefusedBeforeTheFence() {
    for (Path bad : List.of(out, out.resolve("missing/file"), out.resolve("x".repeat(300)))) {
      assertThrows(IOException.class, () -> restore.restore(bad, Set.of()));
    }
    assertEquals(3, store.keys(ArchiveKeys.SEGMENTS).size());
  }

  @Test
  void theFilesOfAKilledRunAreDeletedAndThoseOfARunningOneAreKept() throws IOException {
    try (WorkDirectory running = WorkDirectory.createIn(out)) {
      Files.createFile(Files.createDirectory(out.resolve(".tidemark-replay-1")).resolve("lock"));
      restore.verify(out);
      assertEquals(List.of(running.path()), DurableFiles.list(out.toRealPath()));
    }
  }

  /** Lets the cluster take the number that the restore is about to fence. */
  private void growBeforePuts(int count) {
    AtomicInteger left = new AtomicInteger(count);
    store.before((operation, key) -> {
      if (operation == Operation.PUT
          && key.startsWith(ArchiveKeys.SEGMENTS)
          && left.getAndDecrement() > 0) {
        archive.grow();
      }
    });
  }

  private void corrupt(String key) throws IOException {
    byte[] bytes = store.get(key).orElseThrow();
    bytes[bytes.length / 2] ^= 1;
    store.overwrite(key, bytes);
  }

  private ReplayReport assertRestoresExactly() throws IOException {
    return assertRestores(Exactness.EXACT, Flag.NEVER_FORCED);
  }

  private ReplayReport assertRestores(Exactness expected, Flag... flags) throws IOException {
    ReplayReport report = restore.restore(file, Set.of(flags));
    assertEquals(expected, report.exactness());
    SnapshotSource written =
        keys.isEmpty()
            ? SnapshotSource.of(file)
            : new EncryptedBackup(file, BackupKey.of(keys.getLast()));
    assertEquals(
        archive.restoredChecksum(expected == Exactness.EXACT),
        SnapshotFile.verify(written).checksum());
    assertEquals(List.of(file), DurableFiles.list(out));
    return report;
  }

  /** Asserts that a restore fails, and leaves neither a fence nor a file. */
  private void assertRefused(Class<? extends Exception> type, String expected) throws IOException {
    String message = assertThrows(type, () -> restore.restore(file, Set.of())).toString();
    assertTrue(message.contains(expected), message);
    assertFalse(restore.mayHaveFenced());
    store.forEach(ArchiveKeys.SEGMENTS, "", object -> assertNotEquals(Fence.BYTES, object.size()));
    assertEquals(List.of(), DurableFiles.list(out));
  }
}
