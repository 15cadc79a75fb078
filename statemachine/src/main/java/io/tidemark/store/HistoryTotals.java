package io.tidemark.store;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.LogPosition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * The history's metadata. A live store keeps it in memory, and writes it into each checkpoint.
 *
 * @param index the log index that the history has reached
 * @param tables the totals of the tables that have rows, by tag
 */
public record HistoryTotals(long index, Map<Integer, TableTotals> tables) {

  /** The key of this record in RocksDB. No table has the tag 0. */
  static final byte[] KEY = {0};

  static final HistoryTotals EMPTY = new HistoryTotals(LogPosition.NOTHING.index(), Map.of());

  private static final byte VERSION = 1;
  private static final int TABLE_BYTES = 1 + 3 * Long.BYTES;

  public HistoryTotals {
    tables = Map.copyOf(tables);
  }

  /** Returns the totals of a table. */
  public TableTotals of(TableId<?, ?> table) {
    return tables.getOrDefault(table.tag(), TableTotals.EMPTY);
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + tables.size() * TABLE_BYTES);
    out.put(VERSION).putLong(index);
    tables.forEach((tag, table) ->
        out.put(tag.byteValue())
            .putLong(table.rows())
            .putLong(table.bytes())
            .putLong(table.hash()));
    return out.array();
  }

  static HistoryTotals decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length % TABLE_BYTES != 1 + Long.BYTES || in.get() != VERSION) {
      throw new StoreFailedException("the history has an unknown format; upgrade this node");
    }
    long index = in.getLong();
    Map<Integer, TableTotals> tables = new HashMap<>();
    while (in.hasRemaining()) {
      int tag = in.get();
      if (HistoryTables.ALL.stream().noneMatch(table -> table.tag() == tag)) {
        throw new StoreFailedException(
            "the history has rows of table %d, which this node doesn't know; upgrade this node"
                .formatted(tag));
      }
      tables.put(tag, new TableTotals(in.getLong(), in.getLong(), in.getLong()));
    }
    return new HistoryTotals(index, tables);
  }
}
