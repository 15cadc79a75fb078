package io.tidemark.store;

import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.TableId;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Decides which rows are history, and therefore in RocksDB. This is local to a node: it affects
 * neither the rules nor backups. But checkpoints depend on it, so a table must never be taken off
 * this list.
 */
final class HistoryTables {

  /** The tables that grow with the number of requests. */
  static final List<TableId<?, ?>> ALL =
      List.of(
          RefRecord.TABLE,
          RefOfValue.TABLE,
          TransactionRecord.TABLE,
          TransactionDeadline.TABLE,
          TransactionOfValues.TABLE,
          GapRecord.TABLE,
          SeriesRecord.TABLE,
          UnprintedSeries.TABLE,
          DocumentIndex.IN_ORDER,
          DocumentIndex.BY_ID,
          Corrections.TABLE,
          DailyUsage.TABLE,
          EventRecord.TABLE,
          IdempotencyBatch.TABLE,
          IdempotencyIndex.REQUESTS,
          IdempotencyIndex.TENANTS,
          IdempotencyIndex.FIRST,
          IdempotencyIndex.LAST);

  /**
   * Sorts between the deadlines of open transactions and those of ended ones. The former stay in
   * LMDB: nearly all are deleted within moments, and in RocksDB every check for an expired one
   * would have to skip their tombstones.
   */
  static final byte[] FIRST_ENDED_DEADLINE = {0, 1};

  private static final BitSet TAGS = new BitSet();

  static {
    ALL.forEach(table -> TAGS.set(table.tag()));
  }

  private HistoryTables() {}

  static boolean contains(TableId<?, ?> table) {
    return TAGS.get(table.tag());
  }

  /** Returns a row's key in RocksDB: the table's tag, then the encoded key. */
  static byte[] key(int tag, byte[] key) {
    byte[] tagged = new byte[key.length + 1];
    tagged[0] = (byte) tag;
    System.arraycopy(key, 0, tagged, 1, key.length);
    return tagged;
  }

  /** Returns a key below all rows of the table, and above those of tables with lower tags. */
  static byte[] start(int tag) {
    return new byte[] {(byte) tag};
  }

  /** Returns a key above all rows of the table. */
  static byte[] end(int tag) {
    return start(tag + 1);
  }

  static byte[] withoutTag(byte[] key) {
    return Arrays.copyOfRange(key, 1, key.length);
  }
}
