package io.tidemark.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SortedSet;
import java.util.TreeSet;

/** The pages of LMDB's file at one moment. The offsets are those of the structs in mdb.c. */
final class LmdbPages {

  private static final int HEADER_BYTES = 16;
  private static final int NODE_BYTES = 8;
  private static final int META_BYTES = 152;
  private static final int BRANCH = 1;
  private static final int NODE_OVERFLOWS = 1;
  private static final int NODE_IS_DATABASE = 2;

  private final ByteBuffer file;
  private final int pageBytes;
  private final SortedSet<Integer> used = new TreeSet<>();
  private final BitSet structure = new BitSet();

  LmdbPages(Path path) throws IOException {
    file = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.nativeOrder());
    pageBytes = file.getInt(40);
    int meta = file.getLong(144) > file.getLong(pageBytes + 144) ? 0 : pageBytes;
    used.add(meta / pageBytes);
    structure.set(meta, meta + META_BYTES);
    walk(file.getLong(meta + 80), false); // The free pages.
    walk(file.getLong(meta + 128), false); // The names and roots of the databases.
  }

  private void walk(long page, boolean hasRows) {
    if (page < 0) {
      return;
    }
    used.add((int) page);
    int at = (int) page * pageBytes;
    boolean branch = (file.getShort(at + 10) & BRANCH) != 0;
    int offsetsEnd = at + file.getChar(at + 12);
    structure.set(at, offsetsEnd);
    for (int offset = at + HEADER_BYTES; offset < offsetsEnd; offset += Short.BYTES) {
      int node = at + file.getChar(offset);
      int flags = file.getChar(node + 4);
      int value = node + NODE_BYTES + file.getChar(node + 6);
      structure.set(node, node + NODE_BYTES);
      if (branch) {
        structure.set(node, value);
        walk(file.getInt(node), hasRows);
      } else if ((flags & NODE_OVERFLOWS) != 0) {
        int overflow = (int) file.getLong(value);
        used.add(overflow);
        structure.set(value, value + Long.BYTES);
        structure.set(overflow * pageBytes, overflow * pageBytes + HEADER_BYTES);
      } else if (!hasRows) {
        structure.set(node, value + file.getInt(node));
        if ((flags & NODE_IS_DATABASE) != 0) {
          walk(file.getLong(value + 40), true);
        }
      }
    }
  }

  int pageBytes() {
    return pageBytes;
  }

  /** Returns the pages that the latest commit refers to. */
  SortedSet<Integer> used() {
    return used;
  }

  /** Returns the offsets of those pages' bytes, except rows' keys and values, and free space. */
  BitSet structure() {
    return structure;
  }

  byte[] bytes(int offset, int length) {
    return Arrays.copyOfRange(file.array(), offset, offset + length);
  }
}
