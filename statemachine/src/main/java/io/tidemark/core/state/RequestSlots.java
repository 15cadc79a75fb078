package io.tidemark.core.state;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.function.LongConsumer;

/**
 * One partition of the {@link RequestIndex}: a hash table of longs with linear probing. The upper
 * half of a value determines its home slot. The table is off-heap, so that operators need not size
 * the heap for it.
 */
final class RequestSlots {

  private static final int LENGTH_MIN = 8;
  private static final long EMPTY = 0;
  private static final int HOME_BITS = 31;

  private MemorySegment slots = allocated(LENGTH_MIN);
  private int length = LENGTH_MIN;
  private int used;

  /** Adds a nonzero value. Duplicates are allowed. */
  void add(long slot) {
    if (used >= length - length / 4) {
      grow();
    }
    insert(slot);
    used++;
  }

  /** Removes one occurrence of a value. Returns whether there was one. */
  boolean remove(long slot) {
    int at = home(slot);
    while (get(at) != slot) {
      if (get(at) == EMPTY) {
        return false;
      }
      at = next(at);
    }
    free(at);
    used--;
    return true;
  }

  /** Visits the values that have the same upper half. */
  void find(long slot, LongConsumer found) {
    int at = home(slot);
    for (long other = get(at); other != EMPTY; other = get(at)) {
      if ((other ^ slot) >>> Integer.SIZE == 0) {
        found.accept(other);
      }
      at = next(at);
    }
  }

  /** Empties a slot and shifts later values back, so that probing still reaches them. */
  private void free(int place) {
    int hole = place;
    int at = next(place);
    for (long slot = get(at); slot != EMPTY; slot = get(at)) {
      if (distance(home(slot), at) >= distance(hole, at)) {
        set(hole, slot);
        hole = at;
      }
      at = next(at);
    }
    set(hole, EMPTY);
  }

  private void grow() {
    MemorySegment before = slots;
    int count = length;
    length += length / 4 + LENGTH_MIN;
    slots = allocated(length);
    for (int i = 0; i < count; i++) {
      long slot = before.getAtIndex(ValueLayout.JAVA_LONG, i);
      if (slot != EMPTY) {
        insert(slot);
      }
    }
  }

  private void insert(long slot) {
    int at = home(slot);
    while (get(at) != EMPTY) {
      at = next(at);
    }
    set(at, slot);
  }

  /** Allocates memory that is freed when it becomes unreachable. */
  private static MemorySegment allocated(int length) {
    return Arena.ofAuto().allocate(ValueLayout.JAVA_LONG, length);
  }

  private long get(int at) {
    return slots.getAtIndex(ValueLayout.JAVA_LONG, at);
  }

  private void set(int at, long slot) {
    slots.setAtIndex(ValueLayout.JAVA_LONG, at, slot);
  }

  private int home(long slot) {
    long hash = (slot >>> Integer.SIZE) & Integer.MAX_VALUE;
    return (int) ((hash * length) >>> HOME_BITS);
  }

  private int next(int at) {
    return at + 1 == length ? 0 : at + 1;
  }

  private int distance(int from, int to) {
    return to >= from ? to - from : to - from + length;
  }
}
