package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.Schema;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Changes encrypted values below the encryption, so that the stores' own checksums are valid. */
final class TamperedRowTest {
  private static final long MAP_BYTES = 1 << 26;
  private static final byte[] RECORD = {1, 2, 3};

  /** Keys that have the shape of a tenant and a name. */
  private static final byte[] KEY = {'t', 0, 'a', 0};

  private static final byte[] OTHER_KEY = {'t', 0, 'b', 0};

  private final DataKey dataKey = DataKey.generate(MasterKey.generate());

  @TempDir private Path directory = Path.of("");

  enum Change {
    NONE,
    MODIFIED,
    MOVED_TO_ANOTHER_KEY,
    MOVED_TO_ANOTHER_TABLE
  }

  /** Returns what is stored under {@link #KEY} of a table after the change. */
  private Row stored(TableId<?, ?> table, TableId<?, ?> otherTable, Change change) {
    byte[] storedKey = new RowCipher(dataKey, table.tag(), false).storedKey(KEY);
    TableId<?, ?> origin = change == Change.MOVED_TO_ANOTHER_TABLE ? otherTable : table;
    RowCipher cipher = new RowCipher(dataKey, origin.tag(), false);
    byte[] value =
        change == Change.MOVED_TO_ANOTHER_KEY
            ? cipher.encrypt(cipher.storedKey(OTHER_KEY), OTHER_KEY, RECORD)
            : cipher.encrypt(storedKey, KEY, RECORD);
    if (change == Change.MODIFIED) {
      value[value.length / 2] ^= 1;
    }
    return new Row(storedKey, value);
  }

  @ParameterizedTest
  @EnumSource(Change.class)
  void onlyAnUnchangedRowIsReadFromLmdb(Change change) {
    Map<TableId<?, ?>, TableId<?, ?>> visibleAndHidden =
        Map.of(NamespaceRecord.TABLE, LineRecord.TABLE, LeaseRecord.TABLE, PoolRecord.TABLE);
    // A store without a key writes the bytes as they are, with a valid CRC.
    try (LmdbStore store = LmdbStore.openEmpty(directory, MAP_BYTES, Schema.CURRENT)) {
      visibleAndHidden.forEach((table, other) ->
          store.writeTables(tables -> {
            Row row = stored(table, other, change);
            tables.rows(table).put(row.key(), row.record());
            RowCipher cipher = new RowCipher(dataKey, table.tag(), false);
            check(new EncryptedRows(tables.rows(table), cipher, directory, null), change, false);
            return true;
          }));
    }
  }

  @ParameterizedTest
  @EnumSource(Change.class)
  void onlyAnUnchangedRowIsReadFromRocksDb(Change change) {
    Map<TableId<?, ?>, TableId<?, ?>> visibleAndHidden =
        Map.of(
            GapRecord.TABLE, RefOfValue.TABLE, TransactionRecord.TABLE, IdempotencyIndex.REQUESTS);
    try (RocksDatabase database =
        RocksDatabase.open(directory.resolve("history"), RocksDatabase.Mode.CREATE, dataKey)) {
      Map<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
      Map<Integer, TableTotals> totals = new HashMap<>();
      visibleAndHidden.forEach((table, other) -> {
        Row row = stored(table, other, change);
        changes.put(HistoryTables.key(table.tag(), row.key()), row.record());
        totals.put(
            table.tag(), TableTotals.EMPTY.plus(HistoryTables.key(table.tag(), KEY), RECORD));
      });
      database.write(changes);
      database.writeTotals(new HistoryTotals(0, totals));
      History history = new History(database);
      try {
        HistoryTransaction transaction =
            new HistoryTransaction(database, history.current(), null, null);
        visibleAndHidden.keySet().forEach(table -> check(transaction.rows(table), change, true));
      } finally {
        history.close();
      }
    }
  }

  private static void check(Rows rows, Change change, boolean history) {
    if (change == Change.NONE) {
      assertArrayEquals(RECORD, rows.get(KEY));
      return;
    }
    for (Executable read :
        List.<Executable>of(
            () -> rows.get(KEY),
            () -> rows.scanAll((_, _) -> true),
            () -> rows.scanUnordered(KEY, null, (_, _) -> true))) {
      StoreFailedException failure = assertThrows(StoreFailedException.class, read);
      assertInstanceOf(DecryptionException.class, failure.getCause());
      assertEquals(history, failure.isCorruptHistory());
    }
  }
}
