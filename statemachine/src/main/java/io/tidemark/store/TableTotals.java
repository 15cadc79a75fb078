package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The exact totals of a table. They don't depend on the order in which rows were written, so
 * replicas with equal rows have equal totals.
 *
 * @param bytes the size of the encoded keys and records
 * @param hash the sum of the rows' hashes; it detects accidents, not tampering
 */
public record TableTotals(long rows, long bytes, long hash) {

  /** The totals of a table without rows. */
  public static final TableTotals EMPTY = new TableTotals(0, 0, 0);

  /** Returns the totals after adding a row, whose key includes the table's tag. */
  TableTotals plus(byte[] key, byte[] value) {
    return new TableTotals(
        rows + 1, bytes + key.length - 1 + value.length, hash + hash(key, value));
  }

  TableTotals minus(byte[] key, byte[] value) {
    return new TableTotals(
        rows - 1, bytes - (key.length - 1) - value.length, hash - hash(key, value));
  }

  /** Describes how these totals, which a scan found, differ from those that were written. */
  String describe(TableId<?, ?> table, TableTotals written) {
    return "table %s has %s, but %s was written".formatted(table, this, written);
  }

  /** Combines two checksums that the CPU computes. */
  private static long hash(byte[] key, byte[] value) {
    return mix(
        checksum(new CRC32C(), key, value) << Integer.SIZE | checksum(new CRC32(), key, value));
  }

  /** The finalizer of SplitMix64, which is a bijection. */
  static long mix(long bits) {
    bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }

  private static long checksum(Checksum checksum, byte[] key, byte[] value) {
    checksum.update(key);
    checksum.update(value);
    return checksum.getValue();
  }
}
