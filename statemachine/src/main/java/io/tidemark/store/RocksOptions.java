package io.tidemark.store;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Filter;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;

/** The settings of RocksDB. {@code docs/internals/history.md} explains them. */
final class RocksOptions {

  private static final long MIB = 1 << 20;

  /** The container's memory limit, or else the machine's memory. */
  private static final long MEMORY_BYTES =
      ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();

  /** The system property that overrides the size of the block cache. */
  private static final String CACHE_MIB = "tidemark.history.cache.mib";

  /**
   * Holds filters, indexes and rows for all databases of the process. The page cache is behind it.
   */
  private static final Cache CACHE =
      new LRUCache(
          Long.getLong(CACHE_MIB, Math.clamp(MEMORY_BYTES / 8 / MIB, 16, 256)) * MIB,
          4,
          false,
          0.8);

  /** Nearly every lookup of a ref or an idempotency key is for one that doesn't exist. */
  private static final Filter FILTER = new BloomFilter(10);

  /**
   * The format of new SST files. RocksDB's default rises with its releases, and after a rollback or
   * during a rolling upgrade the previous release of Tidemark must still read these files.
   */
  private static final int FORMAT_VERSION = 7;

  /**
   * Refs are hashed, so compactions keep rewriting the last level, and a higher level gains little.
   */
  private static final CompressionOptions FAST_ZSTD =
      new CompressionOptions().setLevel(1).setEnabled(true);

  private RocksOptions() {}

  /** Returns new options, which the caller closes. */
  static Options create(boolean encrypted) {
    BlockBasedTableConfig files =
        new BlockBasedTableConfig()
            .setFormatVersion(FORMAT_VERSION)
            .setBlockCache(CACHE)
            .setBlockSize(8 << 10)
            .setFilterPolicy(FILTER)
            // Partitions are cached separately, so memory doesn't grow with the history.
            .setIndexType(IndexType.kTwoLevelIndexSearch)
            .setPartitionFilters(true)
            .setCacheIndexAndFilterBlocks(true)
            .setCacheIndexAndFilterBlocksWithHighPriority(true)
            .setPinTopLevelIndexAndFilter(true)
            .setPinL0FilterAndIndexBlocksInCache(true);
    return withMemtableChecksums()
        .setTableFormatConfig(files)
        // Ciphertext does not compress.
        .setCompressionType(
            encrypted ? CompressionType.NO_COMPRESSION : CompressionType.LZ4_COMPRESSION)
        .setBottommostCompressionType(
            encrypted ? CompressionType.NO_COMPRESSION : CompressionType.ZSTD_COMPRESSION)
        .setBottommostCompressionOptions(FAST_ZSTD)
        .setWriteBufferSize(Math.clamp(MEMORY_BYTES / 32, 8 * MIB, 32 * MIB))
        .setMaxWriteBufferNumber(3)
        .setMemtableWholeKeyFiltering(true)
        .setMemtablePrefixBloomSizeRatio(0.02)
        .setAllowConcurrentMemtableWrite(false)
        // Every checkpoint flushes, so files of level 0 are small and many.
        .setLevel0FileNumCompactionTrigger(8)
        .setLevel0SlowdownWritesTrigger(64)
        .setLevel0StopWritesTrigger(128)
        .setMaxBytesForLevelBase(64 * MIB)
        .setTargetFileSizeBase(32 * MIB)
        // Written pages reach the disk gradually, and don't hold up the Raft log's fsync.
        .setBytesPerSync(MIB)
        .setAllowFAllocate(false)
        // A start opens files on demand, however many there are.
        .setMaxOpenFiles(4096)
        .setSkipStatsUpdateOnDbOpen(true)
        // Every checkpoint copies RocksDB's MANIFEST.
        .setMaxManifestFileSize(MIB)
        // The live store is discarded at the next start.
        .setAvoidFlushDuringShutdown(true)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(MIB)
        .setKeepLogFileNum(2)
        .setStatsDumpPeriodSec(0);
  }

  /**
   * Otherwise a bit that flips in memory would be flushed with a valid checksum. This option has no
   * setter.
   */
  private static Options withMemtableChecksums() {
    Properties properties = new Properties();
    properties.setProperty("memtable_protection_bytes_per_key", "4");
    try (DBOptions database = new DBOptions();
        ColumnFamilyOptions columns =
            ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties)) {
      return new Options(database, columns);
    }
  }
}
