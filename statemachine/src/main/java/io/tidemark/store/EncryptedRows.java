package io.tidemark.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the rows of one table within one transaction. Scans return them in the order of their
 * real keys, so rules decide the same with any key or none.
 */
final class EncryptedRows implements Rows {
  private static final int HASHED_KEYS_MAX = 20_000;

  private final Rows stored;
  private final RowCipher cipher;
  private final Path work;
  private final @Nullable SortedHeads heads;

  /** Rules read a row before they write it, so this saves half of the hashing. */
  private final Map<ByteBuffer, byte[]> storedKeys = new HashMap<>();

  /**
   * @param work a directory for sorting many rows
   * @param heads null in a read transaction
   */
  EncryptedRows(Rows stored, RowCipher cipher, Path work, @Nullable SortedHeads heads) {
    this.stored = stored;
    this.cipher = cipher;
    this.work = work;
    this.heads = cipher.keepsOrder() ? null : heads;
  }

  private byte[] storedKey(byte[] key) {
    if (cipher.keepsOrder()) {
      return key;
    }
    if (storedKeys.size() >= HASHED_KEYS_MAX) {
      storedKeys.clear();
    }
    return storedKeys.computeIfAbsent(ByteBuffer.wrap(key), _ -> cipher.storedKey(key));
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    byte[] storedKey = storedKey(key);
    byte[] value = stored.get(storedKey);
    return value == null ? null : cipher.decrypt(storedKey, value).record();
  }

  @Override
  public void put(byte[] key, byte[] value) {
    byte[] storedKey = storedKey(key);
    stored.put(storedKey, cipher.encrypt(storedKey, key, value));
    if (heads != null) {
      heads.added(cipher.runOf(key), key);
    }
  }

  @Override
  public void delete(byte[] key) {
    stored.delete(storedKey(key));
    if (heads != null) {
      heads.deleted(cipher.runOf(key), key);
    }
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    scanInOrder(rows -> stored.scan(cipher.prefix(from), rows), from, visitor);
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scanInOrder(stored::scanAll, new byte[0], visitor);
  }

  @Override
  public void scanUnordered(
      byte[] first, byte @Nullable [] from, BiPredicate<byte[], byte[]> visitor) {
    stored.scan(from == null ? cipher.prefix(first) : storedKey(from), decrypting(visitor));
  }

  @Override
  public String scanOrder() {
    return cipher.order();
  }

  private BiPredicate<byte[], byte[]> decrypting(BiPredicate<byte[], byte[]> visitor) {
    return (storedKey, value) -> {
      Row row = cipher.decrypt(storedKey, value);
      return visitor.test(row.key(), row.record());
    };
  }

  private void scanInOrder(
      Consumer<BiPredicate<byte[], byte[]>> scan,
      byte[] from,
      BiPredicate<byte[], byte[]> visitor) {
    if (cipher.keepsOrder()) {
      scan.accept(decrypting(visitor));
      return;
    }
    try (RowSorter sorter = new RowSorter(work)) {
      OrderedScan ordered = new OrderedScan(sorter, from, visitor);
      scan.accept(ordered::accept);
      ordered.finishRun();
    }
  }

  /** Sorts each run of rows whose keys have the same visible prefix. */
  private final class OrderedScan {
    private final RowSorter sorter;
    private final BiPredicate<byte[], byte[]> visitor;

    /** The lowest key that is still to be visited. */
    private byte[] from;

    private @Nullable ByteBuffer run;
    private SortedHeads.@Nullable Builder head;

    OrderedScan(RowSorter sorter, byte[] from, BiPredicate<byte[], byte[]> visitor) {
      this.sorter = sorter;
      this.from = from;
      this.visitor = visitor;
    }

    boolean accept(byte[] storedKey, byte[] value) {
      ByteBuffer next = cipher.runOf(storedKey);
      if (!next.equals(run) && !(finishRun() && beginRun(next))) {
        return false;
      }
      Row row = cipher.decrypt(storedKey, value);
      sorter.add(row);
      if (head != null) {
        head.add(row.key());
      }
      return true;
    }

    /** Visits the run's cached keys, and returns whether the visitor wants more. */
    private boolean beginRun(ByteBuffer next) {
      run = next;
      if (heads == null) {
        return true;
      }
      for (byte[] key : heads.keys(next, from)) {
        if (!visitor.test(key, Objects.requireNonNull(get(key), "a cached key has no row"))) {
          return false;
        }
        from = Arrays.copyOf(key, key.length + 1);
      }
      head = heads.new Builder(next);
      return true;
    }

    boolean finishRun() {
      if (head != null) {
        head.finish();
        head = null;
      }
      return sorter.drain(
          (key, record) -> Arrays.compareUnsigned(key, from) < 0 || visitor.test(key, record));
    }
  }
}
