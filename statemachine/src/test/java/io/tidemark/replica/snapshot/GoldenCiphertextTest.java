package io.tidemark.replica.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.RandomTraffic;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.HybridStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pins the encrypted formats, which every later version must read: key wrapping, log entries,
 * snapshots, values and hidden keys. Existing files are never replaced.
 */
final class GoldenCiphertextTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden-encrypted");
  private static final MasterKey MASTER =
      MasterKey.of("a master key only for this test.".getBytes(StandardCharsets.US_ASCII));
  private static final MasterKeys KEYS = () -> List.of(MASTER);
  private static final long MAP_BYTES = 1 << 26;

  /** The tables of a checkpoint whose keys are hidden. */
  private static final List<TableId<?, ?>> HIDDEN =
      List.of(
          RefRecord.TABLE,
          SeriesRecord.TABLE,
          DocumentIndex.BY_ID,
          TransactionRecord.TABLE,
          TransactionDeadline.TABLE,
          IdempotencyIndex.REQUESTS);

  private static final Entry ENTRY =
      new Entry(
          List.of(
              new Envelope(
                  new NodeName("n1"),
                  new IncarnationNumber(1),
                  1_800_000_000_000L,
                  7,
                  TenantId.DEFAULT,
                  "",
                  "",
                  1,
                  TestCommands.voidTransaction("order-17", "out of stock"))));

  @TempDir private Path home = Path.of("");

  @Test
  void theGoldenEntryIsDecrypted() throws IOException {
    Path file = GOLDEN.resolve("entry");
    if (shouldWrite(file)) {
      Files.write(
          file, EncryptedEntry.encrypt(EntryEncoding.encode(ENTRY), DataKey.generate(MASTER)));
    }
    byte[] stored = Files.readAllBytes(file);
    DataKey key =
        KEYS.unwrap(Objects.requireNonNull(EncryptedEntry.keyOf(ByteBuffer.wrap(stored))));
    assertEquals(ENTRY, EntryEncoding.decode(EncryptedEntry.decrypt(stored, key)));
  }

  @Test
  void theGoldenSnapshotIsReadWholeAndEveryRowIsFoundByItsKey() throws IOException {
    Path file = GOLDEN.resolve("snapshot");
    if (shouldWrite(file)) {
      writeSnapshot(file);
    }
    String stateHash = Files.readString(GOLDEN.resolve("state-hash"));
    SnapshotSource source = SnapshotSource.of(file).withKeys(KEYS).workingIn(home);
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(source, store);
      assertEquals(stateHash, store.read(StateHash::of));
    }

    Path checkpoints = GOLDEN.resolve(Manifest.DIRECTORY);
    Path live = home.resolve("live");
    Path history = Files.createDirectories(HybridStore.historyIn(live));
    for (Manifest.Entry entry :
        Manifest.read(checkpoints, SnapshotFile.claimedManifest(file).orElseThrow()).files()) {
      Files.copy(checkpoints.resolve(entry.storedName()), history.resolve(entry.name()));
    }
    try (HybridStore store =
        HybridStore.openCheckpoint(live, MAP_BYTES, SnapshotFile.keyOf(source))) {
      SnapshotFile.loadOntoCheckpoint(source, store);
      store.verifyHistory(() -> true);
      assertEquals(stateHash, store.read(StateHash::of));
      assertTrue(store.read(GoldenCiphertextTest::hasRowsWithHiddenKeys));
      HIDDEN.forEach(table -> assertTrue(store.<Boolean>read(view -> findsAll(view, table))));
    }
  }

  /** A scan only decrypts. A lookup also depends on how the key is hidden. */
  private static <K extends Comparable<? super K>, V> boolean findsAll(
      View view, TableId<K, V> id) {
    Map<K, V> rows = new HashMap<>();
    view.table(id).scanAll((key, row) -> rows.put(key, row) == null);
    return rows.entrySet().stream()
        .allMatch(row -> row.getValue().equals(view.table(id).get(row.getKey())));
  }

  private static boolean hasRowsWithHiddenKeys(View view) {
    boolean[] hasEnded = new boolean[1];
    view.table(TransactionDeadline.TABLE)
        .scan(TransactionDeadline.first(true), (_, _) -> hasEnded[0] = true);
    return hasEnded[0] && HIDDEN.stream().allMatch(table -> view.table(table).rows() > 0);
  }

  private static boolean shouldWrite(Path file) throws IOException {
    if (!Boolean.getBoolean("golden.write") || Files.exists(file)) {
      return false;
    }
    Files.createDirectories(GOLDEN);
    return true;
  }

  private void writeSnapshot(Path file) throws IOException {
    DataKey key = DataKey.generate(MASTER);
    try (HybridStore store = HybridStore.openEmpty(home.resolve("written"), MAP_BYTES, key)) {
      RandomTraffic traffic = new RandomTraffic(1);
      store.writeOnly(traffic::begin);
      store.writeOnly(tables ->
          tables
              .table(SeriesRecord.TABLE)
              .put(
                  new SeriesKey(TenantId.DEFAULT, 1, RequestHash.of(List.of("north"))),
                  new SeriesRecord("north", 1_000)));
      while (!store.read(GoldenCiphertextTest::hasRowsWithHiddenKeys)) {
        Entry entry = traffic.nextEntry();
        LogPosition position = traffic.nextPosition();
        traffic.learn(store.write(tables -> ReplicatedState.apply(tables, position, entry)));
      }
      SnapshotWriter.write(
          store,
          key,
          home.resolve("snapshot"),
          new CheckpointStorage(home.resolve(Manifest.DIRECTORY)));
      Files.copy(home.resolve("snapshot"), file);
      Path checkpoints = Files.createDirectories(GOLDEN.resolve(Manifest.DIRECTORY));
      for (Path stored : DurableFiles.list(home.resolve(Manifest.DIRECTORY))) {
        Files.copy(stored, checkpoints.resolve(stored.getFileName()));
      }
      Files.writeString(GOLDEN.resolve("state-hash"), store.read(StateHash::of));
    }
  }
}
