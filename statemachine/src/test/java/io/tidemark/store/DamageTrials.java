package io.tidemark.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.crypto.FixedKeys;
import io.tidemark.encoding.Schema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Damages a small store in one way after another, and compares every read with a model. It runs in
 * its own process for {@link DamagedStoreTest}, because damage can crash LMDB. It prints the number
 * of trials, and then the {@link Result} of each.
 */
final class DamageTrials {

  enum Kind {
    OUTDATED_PAGES,
    FLIPPED_BITS
  }

  enum Result {
    HARMLESS,
    DETECTED,
    CRASHED,
    WRONG
  }

  /** With encryption, the first keeps its keys, and the second hides them. */
  private static final List<TableId<?, ?>> TABLES = List.of(LineRecord.TABLE, LeaseRecord.TABLE);

  private static final int KEYS = 24;

  /** Bytes that replace those at an offset of the file. */
  private record Damage(int offset, ByteBuffer bytes) {}

  private record Cell(int table, int key) implements Comparable<Cell> {
    @Override
    public int compareTo(Cell other) {
      return Integer.compare(table * KEYS + key, other.table * KEYS + other.key);
    }
  }

  private final LmdbStore store;
  private final Path file;
  private final NavigableMap<Cell, String> model = new TreeMap<>();
  private final List<LmdbPages> commits = new ArrayList<>();
  private Result result = Result.HARMLESS;

  private DamageTrials(LmdbStore store, Path file) {
    this.store = store;
    this.file = file;
  }

  /** Takes the directory, the {@link Kind}, whether to encrypt, the first trial, and the step. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    Schema schema =
        new Schema(
            Schema.CURRENT.tables().stream().filter(table -> TABLES.contains(table.id())).toList());
    boolean encrypted = Boolean.parseBoolean(arguments[2]);
    try (LmdbStore store =
        LmdbStore.openEmpty(directory, 1 << 24, schema, encrypted ? FixedKeys.dataKey() : null)) {
      DamageTrials trials = new DamageTrials(store, directory.resolve("data.mdb"));
      trials.fill();
      List<Damage> damages =
          switch (Kind.valueOf(arguments[1])) {
            case OUTDATED_PAGES -> trials.outdatedPages();
            case FLIPPED_BITS -> trials.flippedBits();
          };
      System.out.println(damages.size());
      int step = Integer.parseInt(arguments[4]);
      for (int i = Integer.parseInt(arguments[3]); i < damages.size(); i += step) {
        System.out.println(trials.run(damages.get(i)));
      }
    }
  }

  /** Inserts, changes and deletes rows, until each table has a branch and an overflow page. */
  private void fill() throws IOException {
    for (int round = 0; round < 6; round++) {
      int version = round;
      store.writeTables(tables -> {
        for (int key = version % 3; key < KEYS; key += 3) {
          boolean deleted = version >= 3 && key % 4 == 0;
          change(tables, model, key, deleted ? null : value(key, version));
        }
        return true;
      });
      commits.add(new LmdbPages(file));
    }
    // A wrong offset then leads to zeros, which is a harder test than the signal at the file's end.
    Files.write(file, new byte[1 << 17], StandardOpenOption.APPEND);
  }

  /** Puts each earlier content of any page in the place of each page, with that page's number. */
  private List<Damage> outdatedPages() {
    LmdbPages now = commits.getLast();
    int size = now.pageBytes();
    Set<Damage> damages = new LinkedHashSet<>();
    for (int page : now.used()) {
      int offset = page * size + Long.BYTES;
      damages.add(new Damage(offset, ByteBuffer.allocate(size - Long.BYTES)));
      for (LmdbPages earlier : commits.subList(0, commits.size() - 1)) {
        for (int source : earlier.used()) {
          byte[] content = earlier.bytes(source * size + Long.BYTES, size - Long.BYTES);
          damages.add(new Damage(offset, ByteBuffer.wrap(content)));
        }
      }
    }
    return List.copyOf(damages);
  }

  private List<Damage> flippedBits() {
    LmdbPages now = commits.getLast();
    List<Damage> damages = new ArrayList<>();
    for (int offset : now.structure().stream().toArray()) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] flipped = now.bytes(offset, 1);
        flipped[0] ^= (byte) (1 << bit);
        damages.add(new Damage(offset, ByteBuffer.wrap(flipped)));
      }
    }
    return damages;
  }

  /** LMDB reads through the page cache, so it sees a change to the file immediately. */
  private Result run(Damage damage) throws IOException {
    result = Result.HARMLESS;
    byte[] original = commits.getLast().bytes(damage.offset(), damage.bytes().remaining());
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(damage.bytes().duplicate(), damage.offset());
      detecting(() -> store.readTables(tables -> compare(tables, model)));
      detecting(() -> rolledBack(tables -> compare(tables, model)));
      detecting(() -> rolledBack(this::changeAndCompare));
      channel.write(ByteBuffer.wrap(original), damage.offset());
    }
    Result damaged = result;
    result = Result.HARMLESS;
    rolledBack(tables -> compare(tables, model));
    if (result != Result.HARMLESS && damaged != Result.WRONG) {
      throw new IllegalStateException("the repaired store is " + result);
    }
    return damaged;
  }

  /** Overwrites, deletes and inserts, without reading first. */
  private void changeAndCompare(LmdbTables tables) {
    NavigableMap<Cell, String> changed = new TreeMap<>(model);
    for (int key : new int[] {1, 8, 14, 23}) {
      change(tables, changed, key, key == 14 ? null : value(key, 9));
    }
    compare(tables, changed);
  }

  /** Tries every read on its own, so that one that fails doesn't hide one that is wrong. */
  private boolean compare(LmdbTables tables, NavigableMap<Cell, String> expected) {
    for (int table = 0; table < TABLES.size(); table++) {
      CountedRows rows = tables.rows(TABLES.get(table));
      Cell end = new Cell(table + 1, 0);
      List<String> all = List.copyOf(expected.subMap(new Cell(table, 0), end).values());
      expect((long) all.size(), rows::count);
      expect(all, () -> visited(rows::scanAll, KEYS));
      for (int key = 0; key < KEYS; key++) {
        Cell cell = new Cell(table, key);
        byte[] bytes = key(key);
        expect(expected.get(cell), () -> text(rows.get(bytes)));
        if (table == 0 || key == KEYS / 2) {
          expect(
              expected.subMap(cell, end).values().stream().limit(2).toList(),
              () -> visited(visitor -> rows.scan(bytes, visitor), 2));
        }
      }
    }
    return true;
  }

  private void expect(Object expected, Supplier<?> read) {
    detecting(() -> {
      if (!Objects.equals(expected, read.get())) {
        result = Result.WRONG;
      }
      return true;
    });
  }

  /** A wrong length makes Java read past the file, or ask for more memory than it has. */
  private void detecting(Supplier<?> work) {
    try {
      var _ = work.get();
    } catch (StoreFailedException | InternalError | OutOfMemoryError e) {
      result = result == Result.WRONG ? result : Result.DETECTED;
    }
  }

  /** Leaves the pages where they are in the file. */
  private boolean rolledBack(Consumer<LmdbTables> work) {
    try {
      return store.writeTables(tables -> {
        work.accept(tables);
        throw new CancellationException();
      });
    } catch (CancellationException expected) {
      return true;
    }
  }

  private static void change(LmdbTables tables, Map<Cell, String> model, int key, String value) {
    for (int table = 0; table < TABLES.size(); table++) {
      Rows rows = tables.rows(TABLES.get(table));
      if (value == null) {
        rows.delete(key(key));
      } else {
        rows.put(key(key), value.getBytes(US_ASCII));
      }
      model.compute(new Cell(table, key), (_, _) -> value);
    }
  }

  private static List<String> visited(Consumer<BiPredicate<byte[], byte[]>> scan, int countMax) {
    List<String> values = new ArrayList<>();
    scan.accept((_, value) -> values.add(text(value)) && values.size() < countMax);
    return values;
  }

  /** Has the shape of a tenant and a name. */
  private static byte[] key(int number) {
    return new byte[] {'t', 0, (byte) ('a' + number), 0};
  }

  private static String value(int key, int version) {
    return (key + "/" + version + ";").repeat(key == 5 ? 600 : 70);
  }

  private static String text(byte[] value) {
    return value == null ? null : new String(value, US_ASCII);
  }
}
