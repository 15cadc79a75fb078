package io.tidemark.store;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The exact totals of a history table, which RocksDB only estimates. They don't depend on the order
 * in which rows were written, so replicas with equal rows have equal totals.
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

  /** Combines two checksums that the CPU computes, and mixes them as SplitMix64 does. */
  private static long hash(byte[] key, byte[] value) {
    long hash =
        checksum(new CRC32C(), key, value) << Integer.SIZE | checksum(new CRC32(), key, value);
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }

  private static long checksum(Checksum checksum, byte[] key, byte[] value) {
    checksum.update(key);
    checksum.update(value);
    return checksum.getValue();
  }
}
