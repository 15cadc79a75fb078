package io.tidemark.store;

import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionRecord;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a table's encoded keys that contains users' text, or a hash by which it could be
 * guessed. An encrypted store replaces it with a keyed hash. Checkpoints depend on this list, so it
 * must not change for a history table.
 *
 * @param numberBytes how many bytes after the tenant stay visible
 * @param trailingBytes how many bytes at the end stay visible
 */
record HiddenKey(int numberBytes, int trailingBytes) {
  private static final HiddenKey AFTER_TENANT = new HiddenKey(0, 0);
  private static final HiddenKey AFTER_NUMBER = new HiddenKey(Long.BYTES, 0);

  private static final Map<Integer, HiddenKey> BY_TAG =
      Map.ofEntries(
          Map.entry(RefRecord.TABLE.tag(), AFTER_NUMBER),
          Map.entry(Corrections.TABLE.tag(), AFTER_NUMBER),
          Map.entry(SeriesRecord.TABLE.tag(), AFTER_NUMBER),
          Map.entry(UnprintedSeries.TABLE.tag(), AFTER_NUMBER),
          Map.entry(SeriesRecord.RESERVED_CAPACITY.tag(), AFTER_NUMBER),
          Map.entry(DocumentIndex.BY_ID.tag(), new HiddenKey(0, Long.BYTES)),
          Map.entry(TransactionRecord.TABLE.tag(), AFTER_TENANT),
          Map.entry(TransactionDeadline.TABLE.tag(), new HiddenKey(1 + Long.BYTES, 0)),
          Map.entry(IdempotencyIndex.REQUESTS.tag(), AFTER_TENANT),
          Map.entry(LeaseRecord.TABLE.tag(), AFTER_TENANT),
          Map.entry(LeaseEnd.TABLE.tag(), AFTER_NUMBER),
          Map.entry(PoolRecord.TABLE.tag(), AFTER_TENANT),
          Map.entry(PoolNumberRecord.TABLE.tag(), new HiddenKey(0, Short.BYTES)),
          Map.entry(DestinationRecord.TABLE.tag(), AFTER_TENANT),
          Map.entry(TokenIssuerRecord.TABLE.tag(), AFTER_TENANT));

  /** Returns null for a table whose keys stay visible. */
  static @Nullable HiddenKey of(int tag) {
    return BY_TAG.get(tag);
  }

  /** Returns the length of the visible start of a key, whether it is hidden already or not. */
  int prefixBytes(byte[] key) {
    int tenantBytes = 0;
    while (key[tenantBytes] != 0) {
      tenantBytes++;
    }
    return tenantBytes + 1 + numberBytes;
  }
}
