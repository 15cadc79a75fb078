package io.tidemark.tools.bench;

import io.tidemark.core.value.Sha256;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The set of received IDs. Stores 128 bits of each ID's SHA-256, which makes a false duplicate
 * practically impossible. Thread-safe.
 */
final class IdLedger {
  private static final int STRIPES = 64;
  private static final int STRIPE_BITS = 6;
  private static final int CAPACITY_MIN = 1 << 8;

  private final long idsMax;
  private final AtomicLong ids = new AtomicLong();
  private final Stripe[] stripes = new Stripe[STRIPES];

  /** The result of adding an ID. */
  enum Entry {
    NEW,
    REPEATED,
    /** The ID was not checked because the ledger is full. */
    FULL
  }

  /**
   * @param idsMax the capacity; each ID takes up to 64 bytes
   */
  IdLedger(long idsMax) {
    this.idsMax = idsMax;
    for (int i = 0; i < STRIPES; i++) {
      stripes[i] = new Stripe();
    }
  }

  Entry add(String id) {
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(id));
    long high = hash.getLong();
    long low = hash.getLong() | 1; // Never zero, which marks a free slot.
    if (ids.incrementAndGet() > idsMax) {
      ids.decrementAndGet();
      return Entry.FULL;
    }
    if (stripes[(int) (high >>> (Long.SIZE - STRIPE_BITS))].add(high, low)) {
      return Entry.NEW;
    }
    ids.decrementAndGet();
    return Entry.REPEATED;
  }

  /** Returns the number of distinct IDs received. */
  long size() {
    return ids.get();
  }

  /** A hash set with open addressing that is at most half full. */
  private static final class Stripe {
    private long[] slots = new long[2 * CAPACITY_MIN];
    private int size;

    synchronized boolean add(long high, long low) {
      if (2 * (size + 1) > slots.length / 2) {
        grow();
      }
      boolean added = put(slots, high, low);
      size += added ? 1 : 0;
      return added;
    }

    private void grow() {
      long[] larger = new long[2 * slots.length];
      for (int i = 0; i < slots.length; i += 2) {
        if (slots[i + 1] != 0) {
          put(larger, slots[i], slots[i + 1]);
        }
      }
      slots = larger;
    }

    private static boolean put(long[] slots, long high, long low) {
      int mask = slots.length / 2 - 1;
      int at = (int) (low >>> 1) & mask;
      while (slots[2 * at + 1] != 0) {
        if (slots[2 * at] == high && slots[2 * at + 1] == low) {
          return false;
        }
        at = (at + 1) & mask;
      }
      slots[2 * at] = high;
      slots[2 * at + 1] = low;
      return true;
    }
  }
}
