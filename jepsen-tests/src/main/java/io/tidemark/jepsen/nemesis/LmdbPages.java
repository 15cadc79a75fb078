package io.tidemark.jepsen.nemesis;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the pages of a table in an LMDB file. The offsets are those of LMDB's {@code mdb.c}. */
final class LmdbPages {
  private static final int META_PAGE_BYTES = 40;
  private static final int META_MAIN_ROOT = 128;
  private static final int META_TRANSACTION = 144;
  private static final int TABLE_ROOT = 40;
  private static final int PAGE_NUMBER_BYTES = 8;
  private static final int PAGE_FLAGS = 10;
  private static final int PAGE_POINTERS_END = 12;
  private static final int PAGE_POINTERS = 16;
  private static final int BRANCH_FLAG = 1;
  private static final int NODE_KEY_BYTES = 6;
  private static final int NODE_KEY = 8;

  private final ByteBuffer file;
  private final int pageBytes;

  /** A page with rows, without the page number that it begins with. */
  record Leaf(int offset, ByteBuffer content) {

    /** Gives this page the content of another. */
    void overwrite(Path file, Leaf with) throws IOException {
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
        open.getChannel().write(with.content.duplicate(), offset);
      }
    }
  }

  private LmdbPages(byte[] bytes) {
    this.file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    this.pageBytes = file.getInt(META_PAGE_BYTES);
  }

  /** Returns a table's leaves as of the last commit, in order. Nothing may write meanwhile. */
  static List<Leaf> leaves(Path file, String table) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return bytes.length == 0 ? List.of() : new LmdbPages(bytes).leavesOf(table);
  }

  private List<Leaf> leavesOf(String table) {
    boolean second = file.getLong(pageBytes + META_TRANSACTION) > file.getLong(META_TRANSACTION);
    return leavesBelow(file.getLong((second ? pageBytes : 0) + META_MAIN_ROOT))
        .flatMap(this::nodes)
        .filter(node -> keyOf(node).equals(table))
        .map(node -> file.getLong(node + NODE_KEY + unsigned(node + NODE_KEY_BYTES) + TABLE_ROOT))
        .flatMap(this::leavesBelow)
        .map(page -> leaf(page + PAGE_NUMBER_BYTES, page + pageBytes))
        .toList();
  }

  private Leaf leaf(int from, int to) {
    return new Leaf(from, ByteBuffer.wrap(Arrays.copyOfRange(file.array(), from, to)));
  }

  /** Returns offsets. The root of an empty table is -1. */
  private Stream<Integer> leavesBelow(long pageNumber) {
    if (pageNumber < 0) {
      return Stream.empty();
    }
    int page = Math.toIntExact(pageNumber * pageBytes);
    return (unsigned(page + PAGE_FLAGS) & BRANCH_FLAG) == 0
        ? Stream.of(page)
        : nodes(page).flatMap(node -> leavesBelow(file.getInt(node)));
  }

  private Stream<Integer> nodes(int page) {
    int count = (unsigned(page + PAGE_POINTERS_END) - PAGE_POINTERS) / Short.BYTES;
    return IntStream.range(0, count)
        .mapToObj(i -> page + unsigned(page + PAGE_POINTERS + i * Short.BYTES));
  }

  /** A table's name may end with a zero byte. */
  private String keyOf(int node) {
    int length = unsigned(node + NODE_KEY_BYTES);
    return new String(file.array(), node + NODE_KEY, length, StandardCharsets.UTF_8).trim();
  }

  private int unsigned(int offset) {
    return Short.toUnsignedInt(file.getShort(offset));
  }
}
