package io.tidemark.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers long ranges of keys in which RocksDB has only tombstones, so that the writer's scans
 * jump over them. Retention deletes the oldest documents of each number line, and starts there
 * again every hour.
 *
 * <p>A range never contains a row, so this changes what a scan costs, but not what it finds. Used
 * by the writer, which always reads RocksDB's latest content.
 */
final class EmptyRanges {

  /** A scan remembers a range if it has to step over more than this many deleted entries. */
  static final int SKIPPED_MAX = 1_000;

  private static final int RANGES_MAX = 10_000;

  /** From the first key of each range to the key after its last. They don't overlap or touch. */
  private final NavigableMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compareUnsigned);

  /** Takes note of changes that the reader sees. */
  void after(Map<byte[], byte[]> changes, RocksDatabase.Reader reader) {
    if (ranges.isEmpty()) {
      return;
    }
    List<byte[]> deletedEnds = new ArrayList<>();
    changes.forEach((key, value) -> {
      Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
      if (range == null) {
        return;
      }
      int order = Arrays.compareUnsigned(key, range.getValue());
      if (value.length > 0 && order < 0) {
        // Usually a new row of the line before, so the tombstones are above it.
        ranges.remove(range.getKey());
        add(successor(key), range.getValue());
      } else if (value.length == 0 && order == 0) {
        deletedEnds.add(key);
      }
    });
    for (byte[] key : deletedEnds) {
      byte[] from = pastRange(key);
      byte[] tableEnd = HistoryTables.end(key[0]);
      if (Arrays.compareUnsigned(from, tableEnd) < 0) {
        learn(reader, from, limitOf(from, tableEnd));
      }
    }
  }

  /** Opens a cursor that finds the same rows as the reader's own. */
  RowCursor cursor(RocksDatabase.Reader reader, byte[] from, byte[] end) {
    return new JumpingCursor(reader, from, end);
  }

  /** Returns the end of the range that contains a key, or else that key. */
  private byte[] pastRange(byte[] key) {
    Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
    return range == null || Arrays.compareUnsigned(range.getValue(), key) < 0
        ? key
        : range.getValue();
  }

  /** Returns the start of the first range at or above a key, but at most {@code end}. */
  private byte[] limitOf(byte[] key, byte[] end) {
    byte[] start = ranges.ceilingKey(key);
    return start == null || Arrays.compareUnsigned(end, start) < 0 ? end : start;
  }

  /** Remembers the range up to the first row, and returns its end. No known range is in between. */
  private byte[] learn(RocksDatabase.Reader reader, byte[] from, byte[] limit) {
    try (RocksDatabase.Cursor cursor = reader.cursor(from, limit, false)) {
      byte[] end = Objects.requireNonNullElse(cursor.key(), limit);
      add(from, end);
      return end;
    }
  }

  /** Adds a range, and joins it with those that it touches. */
  private void add(byte[] from, byte[] end) {
    if (Arrays.compareUnsigned(from, end) >= 0) {
      return;
    }
    if (ranges.size() >= RANGES_MAX) {
      ranges.clear();
    }
    Map.Entry<byte[], byte[]> before = ranges.lowerEntry(from);
    ranges.put(
        before != null && Arrays.equals(before.getValue(), from) ? before.getKey() : from,
        Objects.requireNonNullElse(ranges.remove(end), end));
  }

  private static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** Reads the stretches between the ranges, each with a cursor of its own. */
  private final class JumpingCursor implements RowCursor {
    private final RocksDatabase.Reader reader;
    private final byte[] end;
    private RocksDatabase.@Nullable Cursor stretch;
    private byte[] limit;
    private byte @Nullable [] key;

    JumpingCursor(RocksDatabase.Reader reader, byte[] from, byte[] end) {
      this.reader = reader;
      this.end = end;
      this.limit = end;
      boolean opened = false;
      try {
        seek(from);
        opened = true;
      } finally {
        if (!opened) {
          close();
        }
      }
    }

    private void seek(byte[] target) {
      key = null;
      byte[] from = pastRange(target);
      while (Arrays.compareUnsigned(from, end) < 0) {
        close();
        limit = limitOf(from, end);
        RocksDatabase.Cursor cursor = reader.impatientCursor(from, limit, SKIPPED_MAX);
        stretch = cursor;
        if (cursor.gaveUp()) {
          byte[] next = learn(reader, from, limit);
          if (Arrays.equals(next, from)) {
            // The skipped entries are versions of this row.
            close();
            stretch = reader.cursor(from, limit, true);
            key = from;
            return;
          }
          from = pastRange(next);
          continue;
        }
        key = cursor.key();
        if (key != null) {
          return;
        }
        from = pastRange(limit);
      }
    }

    @Override
    public byte @Nullable [] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return Objects.requireNonNull(stretch).value();
    }

    @Override
    public byte @Nullable [] next() {
      RocksDatabase.Cursor cursor = Objects.requireNonNull(stretch);
      byte[] last = Objects.requireNonNull(key);
      cursor.advance();
      if (cursor.gaveUp()) {
        seek(successor(last));
      } else {
        key = cursor.key();
        if (key == null) {
          seek(limit);
        }
      }
      return key;
    }

    @Override
    public void close() {
      if (stretch != null) {
        stretch.close();
        stretch = null;
      }
    }
  }
}
