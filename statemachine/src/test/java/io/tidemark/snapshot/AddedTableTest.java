package io.tidemark.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Notes;
import io.tidemark.encoding.Schema;
import io.tidemark.store.LmdbStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a later version must implement to add a table, and how older versions treat that table. */
final class AddedTableTest {

  private static final String CLUSTER_ID = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final long MAP_BYTES = 16 << 20;
  private static final TenantId ACME = new TenantId("acme");
  private static final Notes.RowKey FIRST = new Notes.RowKey(ACME, "a");
  private static final Notes.RowKey LONG = new Notes.RowKey(ACME, "a-" + "long-".repeat(80));
  private static final Notes.RowKey FOREIGN = new Notes.RowKey(new TenantId("acme-2"), "a");
  private static final Notes.Note NOTE =
      new Notes.Note("Grüße".repeat(1_000), List.of("ann", "bob"));
  private static final Notes.Note EMPTY = new Notes.Note("", List.of());

  @TempDir private Path directory;

  private Store lmdb = new MemoryStore();
  private Store memory = new MemoryStore();

  @BeforeEach
  void open() {
    lmdb = LmdbStore.openEmpty(directory.resolve("lmdb"), MAP_BYTES, Notes.SCHEMA);
    memory = new MemoryStore(Notes.SCHEMA);
  }

  @AfterEach
  void close() {
    lmdb.close();
    memory.close();
  }

  @Test
  void itsRowsAreStoredCountedAndScanned() {
    for (Store store : List.of(lmdb, memory)) {
      store.writeOnly(AddedTableTest::fill);
      assertEquals(List.of(FIRST, LONG), store.read(view -> keysOf(view.table(Notes.TABLE), ACME)));
      assertEquals(3, notesIn(store));
      store.writeOnly(tables -> {
        tables.table(Notes.TABLE).delete(FIRST);
        tables.table(Notes.TABLE).put(LONG, EMPTY);
        assertEquals(2, tables.table(Notes.TABLE).rows());
      });
      assertEquals(EMPTY, store.read(view -> view.table(Notes.TABLE).get(LONG)));
    }
  }

  @Test
  void itsRowsPassFromOneStoreToTheOtherInASnapshot() throws IOException {
    memory.writeOnly(AddedTableTest::fill);
    Path file = write(memory, "once", Notes.SCHEMA);
    SnapshotFile.load(SnapshotSource.of(file), lmdb, Notes.SCHEMA);
    assertEquals(NOTE, lmdb.read(view -> view.table(Notes.TABLE).get(LONG)));
    assertEquals(3, notesIn(lmdb));
    assertArrayEquals(
        Files.readAllBytes(file), Files.readAllBytes(write(lmdb, "again", Notes.SCHEMA)));
  }

  @Test
  void withoutRowsItLeavesNoTraceInASnapshot() throws IOException {
    memory.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER_ID));
    Path later = write(memory, "later", Notes.SCHEMA);
    try (MemoryStore today = new MemoryStore()) {
      SnapshotFile.load(later, today);
      Path older = write(today, "older", Schema.CURRENT);
      assertArrayEquals(Files.readAllBytes(older), Files.readAllBytes(later));
      SnapshotFile.load(SnapshotSource.of(older), lmdb, Notes.SCHEMA);
    }
    assertEquals(0, notesIn(lmdb));
  }

  @Test
  void aVersionThatDoesNotKnowItRefusesItsRowsWithAnUpgradeHint() {
    memory.writeOnly(AddedTableTest::fill);
    Path file = write(memory, "later", Notes.SCHEMA);
    try (MemoryStore today = new MemoryStore()) {
      String message =
          assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.load(file, today))
              .getMessage();
      assertTrue(message.endsWith("which this node doesn't know; upgrade this node"), message);
      assertThrows(
          IllegalArgumentException.class, () -> today.read(view -> view.table(Notes.TABLE)));
    }
  }

  private static long notesIn(Store store) {
    return store.read(view -> view.table(Notes.TABLE).rows());
  }

  private Path write(Store store, String name, Schema schema) {
    Path file = directory.resolve(name);
    store.read(view -> SnapshotFile.write(view, file, Sealing.NONE, schema));
    return file;
  }

  private static void fill(Tables tables) {
    ReplicatedState.begin(tables, CLUSTER_ID);
    tables.table(Notes.TABLE).put(FOREIGN, EMPTY);
    tables.table(Notes.TABLE).put(LONG, NOTE);
    tables.table(Notes.TABLE).put(FIRST, EMPTY);
  }

  private static List<Notes.RowKey> keysOf(
      ReadableTable<Notes.RowKey, Notes.Note> notes, TenantId tenant) {
    List<Notes.RowKey> keys = new ArrayList<>();
    notes.scanGroup(
        new Notes.RowKey(tenant, ""),
        key -> key.tenant().equals(tenant),
        (key, note) -> keys.add(key));
    return keys;
  }
}
