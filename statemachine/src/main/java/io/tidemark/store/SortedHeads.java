package io.tidemark.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;

/**
 * Caches the lowest keys of long runs of {@linkplain HiddenKey hidden keys}. A run is the rows that
 * share a visible prefix, such as all transactions with one deadline. Rules read the first few rows
 * of a run for each command, and would otherwise decrypt and sort all of it every time. Used by the
 * writer.
 *
 * <ol>
 *   <li>A run's head has exactly the run's keys up to the head's last key.
 *   <li>All heads are dropped after a transaction that didn't commit.
 * </ol>
 */
final class SortedHeads {
  static final int KEYS_MAX = 4_096;

  /** Shorter runs are cheap to sort, and would displace the long ones. */
  private static final int KEYS_MIN = 8;

  private static final int HEADS_MAX = 32;

  /** By table and prefix, the least recently used first. */
  private final SequencedMap<ByteBuffer, NavigableSet<byte[]>> heads =
      new LinkedHashMap<>(HEADS_MAX, 0.75f, true);

  private boolean uncommitted;

  void begin() {
    if (uncommitted) {
      heads.clear();
    }
    uncommitted = true;
  }

  void committed() {
    uncommitted = false;
  }

  /** Returns the cached keys of a run from a key on, in order. Others may follow them. */
  Iterable<byte[]> keys(ByteBuffer run, byte[] from) {
    NavigableSet<byte[]> head = heads.get(run);
    return head == null ? Collections.emptySet() : head.tailSet(from, true);
  }

  void added(ByteBuffer run, byte[] key) {
    NavigableSet<byte[]> head = heads.get(run);
    if (head != null && head.higher(key) != null) {
      addBounded(head, key);
    }
  }

  void deleted(ByteBuffer run, byte[] key) {
    NavigableSet<byte[]> head = heads.get(run);
    if (head != null) {
      head.remove(key);
    }
  }

  private static void addBounded(NavigableSet<byte[]> head, byte[] key) {
    head.add(key);
    if (head.size() > KEYS_MAX) {
      head.removeLast();
    }
  }

  /** Builds a run's head from all its keys, in any order. */
  final class Builder {
    private final NavigableSet<byte[]> head = new TreeSet<>(Arrays::compareUnsigned);
    private final ByteBuffer run;

    Builder(ByteBuffer run) {
      this.run = run;
    }

    void add(byte[] key) {
      addBounded(head, key);
    }

    void finish() {
      if (head.size() >= KEYS_MIN) {
        heads.put(run, head);
        if (heads.size() > HEADS_MAX) {
          heads.pollFirstEntry();
        }
      }
    }
  }
}
