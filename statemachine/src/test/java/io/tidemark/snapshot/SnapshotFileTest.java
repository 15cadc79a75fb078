package io.tidemark.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.RandomTraffic;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.store.LmdbStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
final class SnapshotFileTest {

  private static final long MAP_BYTES = 64 << 20;
  private static final int VERSION_OFFSET = 8;

  @TempDir private Path directory = Path.of("");

  @Test
  void aSnapshotRoundTrips() {
    try (MemoryStore written = someState(400);
        LmdbStore loaded =
            LmdbStore.openEmpty(directory.resolve("live"), MAP_BYTES, Schema.CURRENT)) {
      SnapshotSummary summary = written.read(view -> SnapshotFile.write(view, file()));
      assertEquals(summary, SnapshotFile.verify(file()));
      assertEquals(summary, SnapshotFile.load(file(), loaded));
      assertEquals(written.read(StateHash::of), loaded.read(StateHash::of));
      ClusterRecord cluster = loaded.read(view -> view.cluster());
      assertEquals(written.read(view -> view.cluster()), cluster);
      assertEquals(cluster.applied(), summary.applied());
      assertEquals(cluster.clusterId(), summary.clusterId());
      assertEquals(cluster.epoch(), summary.epoch());
      assertEquals(rows(loaded), summary.rows());
    }
  }

  /** Counts the rows of all tables, whichever budget they belong to. */
  private static long rows(Store store) {
    return store.read(view ->
        Schema.CURRENT.tables().stream().mapToLong(table -> view.table(table.id()).rows()).sum());
  }

  @Test
  void theSameStateGivesTheSameBytesWhateverStoreItComesFrom() throws IOException {
    try (MemoryStore written = someState(400);
        LmdbStore loaded =
            LmdbStore.openEmpty(directory.resolve("live"), MAP_BYTES, Schema.CURRENT)) {
      written.read(view -> SnapshotFile.write(view, file()));
      SnapshotFile.load(file(), loaded);
      Path other = directory.resolve("other");
      loaded.read(view -> SnapshotFile.write(view, other));
      assertArrayEquals(Files.readAllBytes(file()), Files.readAllBytes(other));
    }
  }

  @Test
  void aStateOfManyRowsIsLoadedInSeveralTransactions() {
    int rows = 25_000;
    try (MemoryStore written = someState(1);
        CountingStore loaded = new CountingStore(new MemoryStore())) {
      written.writeOnly(tables -> {
        for (int i = 0; i < rows; i++) {
          LineKey line = new LineKey(TenantId.DEFAULT, 1 + i % 100, PeriodLabel.NONE);
          tables
              .table(RangeRecord.TABLE)
              .put(new RangeKey(line, i), new RangeRecord(i + 1, NONE, 0, -1));
        }
      });
      written.read(view -> SnapshotFile.write(view, file()));
      SnapshotFile.load(file(), loaded);
      assertEquals(written.read(StateHash::of), loaded.read(StateHash::of));
      assertTrue(loaded.writes() >= 3, loaded.writes() + " transactions");
    }
  }

  private static final IncarnationNumber NONE = IncarnationNumber.NONE;

  @Test
  void writingAgainReplacesTheFileAndLeavesNoOther() throws IOException {
    try (MemoryStore store = someState(2)) {
      store.read(view -> SnapshotFile.write(view, file()));
      Files.writeString(directory.resolve("snapshot.tmp"), "left by a crash");
      LogPosition next = new LogPosition(1_000, 1_000);
      store.writeOnly(tables -> ReplicatedState.advance(tables, next));
      store.read(view -> SnapshotFile.write(view, file()));
    }
    assertEquals(new LogPosition(1_000, 1_000), SnapshotFile.verify(file()).applied());
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(file()), files.toList());
    }
  }

  @Test
  void aDiskErrorThrowsAndKeepsTheOldFile() throws IOException {
    try (MemoryStore store = someState(2)) {
      SnapshotSummary old = store.read(view -> SnapshotFile.write(view, file()));
      Files.createDirectory(directory.resolve("snapshot.tmp"));
      assertThrows(
          UncheckedIOException.class, () -> store.read(view -> SnapshotFile.write(view, file())));
      assertEquals(old, SnapshotFile.verify(file()));
    }
  }

  @Test
  void aFlipOfAnyByteIsDetected() throws IOException {
    byte[] intact = smallSnapshot();
    for (int i = 0; i < intact.length; i++) {
      byte[] flipped = intact.clone();
      flipped[i] ^= (byte) (1 << i % 8);
      assertRefused(flipped, "byte " + i);
    }
  }

  @Test
  void truncationAtAnyOffsetIsDetected() throws IOException {
    byte[] intact = smallSnapshot();
    for (int length = 0; length < intact.length; length++) {
      assertRefused(Arrays.copyOf(intact, length), "length " + length);
    }
  }

  @Test
  void trailingBytesAreDetected() throws IOException {
    byte[] intact = smallSnapshot();
    assertRefused(Arrays.copyOf(intact, intact.length + 1), "one byte more");
    byte[] twice = Arrays.copyOf(intact, intact.length * 2);
    System.arraycopy(intact, 0, twice, intact.length, intact.length);
    assertRefused(twice, "twice");
  }

  @Test
  void aMissingFileIsAnErrorNotAnEmptySnapshot() {
    BrokenSnapshotException missing =
        assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
    assertEquals(
        "snapshot %s is missing; put an intact copy in its place, or wipe this node's data directory and add it as a new member; never start without it"
            .formatted(file()),
        missing.getMessage());
  }

  @Test
  void aFileOfAnotherFormatIsReportedAsSuch() throws IOException {
    Files.writeString(file(), "PK and many more bytes that are no snapshot of Tidemark");
    BrokenSnapshotException foreign =
        assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
    assertTrue(foreign.toString().contains("is not a Tidemark snapshot"), foreign.toString());
  }

  @Test
  void aSnapshotOfALaterVersionIsRefusedWithAnUpgradeHint() throws IOException {
    byte[] later = smallSnapshot();
    ByteBuffer.wrap(later).putInt(VERSION_OFFSET, 4);
    Files.write(file(), resealed(later));
    BrokenSnapshotException refused =
        assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
    assertTrue(
        refused
            .toString()
            .endsWith("has format version 4, this node knows up to 3; upgrade this node"),
        refused.toString());
  }

  @Test
  void aFileWithAValidChecksumOverInvalidRowsIsRefusedAndNamed() throws IOException {
    byte[] intact = smallSnapshot();
    assertResealedIsRefused(intact, bytes -> bytes.putInt(VERSION_OFFSET, 0));
    assertResealedIsRefused(intact, bytes -> bytes.put(bytes.capacity() - 33, (byte) 99));
    byte[] renamed = replaced(intact, "default", "defaulT");
    Files.write(file(), resealed(renamed));
    assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
    Files.write(file(), resealed(replaced(intact, "uuid7", "uuid9")));
    BrokenSnapshotException later =
        assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
    assertTrue(later.toString().endsWith("upgrade this node"), later.toString());
  }

  @Test
  void invalidBytesWithAValidChecksumNeverCauseAnUnexpectedException() throws IOException {
    byte[] intact = smallSnapshot();
    String hash = someState(12).read(StateHash::of);
    for (int i = 0; i < intact.length - Sha256.BYTES; i++) {
      byte[] flipped = intact.clone();
      flipped[i] ^= (byte) 0x55;
      Files.write(file(), resealed(flipped));
      try (MemoryStore store = new MemoryStore()) {
        SnapshotFile.load(file(), store);
        assertNotEquals(hash, store.read(StateHash::of));
      } catch (BrokenSnapshotException expected) {
        assertTrue(expected.toString().contains(file().toString()));
      }
    }
  }

  @Test
  void aPartiallyLoadedStoreHoldsNoCluster() throws IOException {
    try (MemoryStore written = someState(400);
        MemoryStore loaded = new MemoryStore()) {
      written.read(view -> SnapshotFile.write(view, file()));
      byte[] bytes = Files.readAllBytes(file());
      bytes[bytes.length - Sha256.BYTES - 1]++;
      Files.write(file(), resealed(bytes));
      assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.load(file(), loaded));
      assertThrows(BrokenInvariantException.class, () -> loaded.read(view -> view.cluster()));
    }
  }

  @Test
  void aStoreThatIsNotEmptyIsLeftAsItIs() {
    try (MemoryStore store = someState(5);
        MemoryStore other = someState(7)) {
      store.read(view -> SnapshotFile.write(view, file()));
      String before = other.read(StateHash::of);
      assertThrows(IllegalArgumentException.class, () -> SnapshotFile.load(file(), other));
      assertEquals(before, other.read(StateHash::of));
    }
  }

  @Test
  void anEmptyStoreHasNoSnapshot() {
    try (MemoryStore store = new MemoryStore()) {
      assertThrows(
          BrokenInvariantException.class,
          () -> store.read(view -> SnapshotFile.write(view, file())));
      assertFalse(Files.exists(file()));
    }
  }

  @Test
  void differentStatesHaveDifferentHashes() {
    try (MemoryStore store = someState(50)) {
      String before = store.read(StateHash::of);
      assertEquals(64, before.length());
      assertEquals(before, store.read(StateHash::of));
      store.writeOnly(tables -> ReplicatedState.advance(tables, new LogPosition(999, 9_999)));
      assertNotEquals(before, store.read(StateHash::of));
    }
  }

  private Path file() {
    return directory.resolve("snapshot");
  }

  /** Returns the state after the given number of random entries. */
  private static MemoryStore someState(int entries) {
    MemoryStore store = new MemoryStore();
    RandomTraffic traffic = new RandomTraffic(42);
    store.writeOnly(traffic::begin);
    for (int i = 0; i < entries; i++) {
      Entry entry = traffic.nextEntry();
      LogPosition position = traffic.nextPosition();
      traffic.learn(store.write(tables -> ReplicatedState.apply(tables, position, entry)));
    }
    return store;
  }

  private byte[] smallSnapshot() throws IOException {
    try (MemoryStore store = someState(12)) {
      store.read(view -> SnapshotFile.write(view, file()));
      return Files.readAllBytes(file());
    }
  }

  private void assertRefused(byte[] bytes, String what) throws IOException {
    Files.write(file(), bytes);
    try (MemoryStore store = new MemoryStore()) {
      assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()), what);
      assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.load(file(), store), what);
      assertThrows(BrokenInvariantException.class, () -> store.read(view -> view.cluster()), what);
    }
  }

  private void assertResealedIsRefused(byte[] intact, Consumer<ByteBuffer> change)
      throws IOException {
    byte[] changed = intact.clone();
    change.accept(ByteBuffer.wrap(changed));
    Files.write(file(), resealed(changed));
    assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.verify(file()));
  }

  /** Returns the bytes with a recomputed checksum. */
  private static byte[] resealed(byte[] bytes) {
    byte[] body = Arrays.copyOf(bytes, bytes.length - Sha256.BYTES);
    byte[] resealed = Arrays.copyOf(body, bytes.length);
    System.arraycopy(Sha256.begin().digest(body), 0, resealed, body.length, Sha256.BYTES);
    return resealed;
  }

  private static byte[] replaced(byte[] bytes, String text, String other) {
    return new String(bytes, StandardCharsets.ISO_8859_1)
        .replace(text, other)
        .getBytes(StandardCharsets.ISO_8859_1);
  }
}
