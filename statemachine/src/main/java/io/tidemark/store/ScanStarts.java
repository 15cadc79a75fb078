package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Tracks, for each table, a key below which RocksDB has no rows. Tables such as the events are
 * deleted from their start, and a scan would otherwise step over every tombstone that isn't
 * compacted yet. Used by the writer.
 */
final class ScanStarts {

  /** How many rows of a table may be deleted before its first key is looked up again. */
  private static final int DELETIONS_MAX = 64;

  private final int[] deletions = new int[TableId.TAG_MAX + 1];

  /** By tag. It is replaced and never modified, because readers use it. */
  private Map<Integer, byte[]> starts = Map.of();

  ScanStarts() {
    Arrays.fill(deletions, DELETIONS_MAX);
  }

  /**
   * Takes note of written changes, and returns the starts that are valid for a reader that sees
   * them.
   */
  Map<Integer, byte[]> after(Map<byte[], byte[]> changes, RocksDatabase.Reader reader) {
    changes.forEach((key, value) -> {
      if (value.length == 0) {
        deletions[key[0]]++;
      } else if (Arrays.compareUnsigned(key, startOf(key[0])) < 0) {
        set(key[0], key);
      }
    });
    for (TableId<?, ?> table : HistoryTables.ALL) {
      int tag = table.tag();
      if (deletions[tag] >= DELETIONS_MAX) {
        deletions[tag] = 0;
        try (RocksDatabase.Cursor cursor =
            reader.cursor(startOf(tag), HistoryTables.end(tag), true)) {
          set(tag, Objects.requireNonNullElse(cursor.key(), HistoryTables.end(tag)));
        }
      }
    }
    return starts;
  }

  private byte[] startOf(int tag) {
    byte[] start = starts.get(tag);
    return start == null ? HistoryTables.start(tag) : start;
  }

  private void set(int tag, byte[] start) {
    starts = new HashMap<>(starts);
    starts.put(tag, start);
  }
}
