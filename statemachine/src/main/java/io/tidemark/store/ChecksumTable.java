package io.tidemark.store;

import io.tidemark.store.RowChecksums.Entry;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A hash table off the heap, with linear probing. A slot has 20 bytes, and the table grows when 85
 * % are used, to 71 %. So an entry takes 24 to 28 bytes.
 *
 * <p>Not thread-safe. But it grows by adding chunks and frees none, so a {@link #get} beside a
 * change returns at worst a wrong result.
 */
final class ChecksumTable {

  /** With smaller chunks, finding a slot's buffer would be a cache miss of its own. */
  private static final int CHUNK_BITS = 10;

  private static final int CHUNK_SLOTS = 1 << CHUNK_BITS;

  /** The hash in three parts, the checksum, and the link. The first is 0 in a free slot. */
  private static final int SLOT_INTS = 5;

  private static final int[] FREE_CHUNK = new int[CHUNK_SLOTS * SLOT_INTS];

  private final Arena arena;
  private volatile IntBuffer[] chunks = {};
  private int size;

  /**
   * @param arena must stay open while the table is used
   */
  ChecksumTable(Arena arena) {
    this.arena = arena;
  }

  @Nullable Entry get(RowHash row) {
    IntBuffer[] table = chunks;
    int slot = find(table, row.high(), row.low());
    return slot < 0 || high(table, slot) == 0
        ? null
        : new Entry(field(table, slot, 3), field(table, slot, 4));
  }

  void put(RowHash row, Entry entry) {
    if (size >= capacity(chunks) * 0.85) {
      grow();
    }
    insert(chunks, row.high(), row.low(), entry.checksum(), entry.next());
  }

  /** Moves later entries into the gap, so that no search ends too early (Knuth, 6.4 R). */
  void remove(RowHash row) {
    IntBuffer[] table = chunks;
    int gap = find(table, row.high(), row.low());
    if (gap < 0 || high(table, gap) == 0) {
      return;
    }
    int capacity = capacity(table);
    for (int slot = after(table, gap); high(table, slot) != 0; slot = after(table, slot)) {
      long high = high(table, slot);
      if (Math.floorMod(slot - home(table, high), capacity)
          >= Math.floorMod(slot - gap, capacity)) {
        write(
            table, gap, high, field(table, slot, 2), field(table, slot, 3), field(table, slot, 4));
        gap = slot;
      }
    }
    write(table, gap, 0, 0, 0, 0);
    size--;
  }

  long sizeBytes() {
    return (long) capacity(chunks) * SLOT_INTS * Integer.BYTES;
  }

  private void grow() {
    IntBuffer[] old = chunks;
    IntBuffer[] table = Arrays.copyOf(old, old.length + Math.max(1, old.length / 5));
    int[] slots = new int[old.length * FREE_CHUNK.length];
    for (int i = 0; i < old.length; i++) {
      old[i].get(0, slots, i * FREE_CHUNK.length, FREE_CHUNK.length).put(0, FREE_CHUNK);
    }
    for (int i = old.length; i < table.length; i++) {
      table[i] =
          arena
              .allocate((long) FREE_CHUNK.length * Integer.BYTES, Integer.BYTES)
              .asByteBuffer()
              .order(ByteOrder.nativeOrder())
              .asIntBuffer();
    }
    size = 0;
    for (int at = 0; at < slots.length; at += SLOT_INTS) {
      long high = joined(slots[at], slots[at + 1]);
      if (high != 0) {
        insert(table, high, slots[at + 2], slots[at + 3], slots[at + 4]);
      }
    }
    chunks = table;
  }

  private void insert(IntBuffer[] table, long high, int low, int checksum, int next) {
    int slot = find(table, high, low);
    size += high(table, slot) == 0 ? 1 : 0;
    write(table, slot, high, low, checksum, next);
  }

  /** Returns the slot of a hash, or the free slot for it; -1 if there is neither. */
  private static int find(IntBuffer[] table, long high, int low) {
    int slot = home(table, high);
    int upper = (int) (high >>> Integer.SIZE);
    for (int left = capacity(table); left > 0; left--, slot = after(table, slot)) {
      int found = field(table, slot, 0);
      if (found == 0
          || (found == upper && high(table, slot) == high && field(table, slot, 2) == low)) {
        return slot;
      }
    }
    return -1;
  }

  private static int home(IntBuffer[] table, long high) {
    return (int) (((high >>> Integer.SIZE) * capacity(table)) >>> Integer.SIZE);
  }

  private static int after(IntBuffer[] table, int slot) {
    return slot + 1 == capacity(table) ? 0 : slot + 1;
  }

  private static int capacity(IntBuffer[] table) {
    return table.length * CHUNK_SLOTS;
  }

  private static long high(IntBuffer[] table, int slot) {
    return joined(field(table, slot, 0), field(table, slot, 1));
  }

  private static long joined(int upper, int lower) {
    return (long) upper << Integer.SIZE | Integer.toUnsignedLong(lower);
  }

  private static int field(IntBuffer[] table, int slot, int field) {
    return table[slot >>> CHUNK_BITS].get((slot & (CHUNK_SLOTS - 1)) * SLOT_INTS + field);
  }

  private static void write(
      IntBuffer[] table, int slot, long high, int low, int checksum, int next) {
    int at = (slot & (CHUNK_SLOTS - 1)) * SLOT_INTS;
    table[slot >>> CHUNK_BITS]
        .put(at, (int) (high >>> Integer.SIZE))
        .put(at + 1, (int) high)
        .put(at + 2, low)
        .put(at + 3, checksum)
        .put(at + 4, next);
  }
}
