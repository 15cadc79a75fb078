package io.tidemark.store;

import io.tidemark.crypto.DecryptingInput;
import io.tidemark.crypto.EncryptingOutput;
import io.tidemark.crypto.Hkdf;
import io.tidemark.crypto.RandomBytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiPredicate;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of rows by key in bounded memory. Its temporary files are encrypted with keys
 * that are never stored. Not thread-safe.
 */
final class RowSorter implements AutoCloseable {
  private static final long RUN_BYTES_MAX = 32 << 20;

  /** The approximate heap size of a row, apart from its key and record. */
  private static final int ROW_OVERHEAD_BYTES = 64;

  private static final int BUFFER_BYTES = 4 << 10;

  private final Path work;
  private final long runBytesMax;
  private final List<Row> rows = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private long sizeBytes;

  RowSorter(Path work) {
    this(work, RUN_BYTES_MAX);
  }

  RowSorter(Path work, long runBytesMax) {
    this.work = work;
    this.runBytesMax = runBytesMax;
  }

  void add(Row row) {
    rows.add(row);
    sizeBytes += row.key().length + row.record().length + ROW_OVERHEAD_BYTES;
    if (sizeBytes >= runBytesMax) {
      spill();
    }
  }

  /** Visits the rows in order, and empties the sorter. Returns false if the visitor did. */
  boolean drain(BiPredicate<byte[], byte[]> visitor) {
    try {
      if (!runs.isEmpty()) {
        spill();
        return merge(visitor);
      }
      rows.sort(Row.BY_KEY);
      for (Row row : rows) {
        if (!visitor.test(row.key(), row.record())) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      throw failed(e);
    } finally {
      close();
    }
  }

  private void spill() {
    rows.sort(Row.BY_KEY);
    try {
      Run run = new Run(Files.createTempFile(work, "sort", null));
      runs.add(run);
      run.write(rows);
    } catch (IOException e) {
      throw failed(e);
    }
    rows.clear();
    sizeBytes = 0;
  }

  private boolean merge(BiPredicate<byte[], byte[]> visitor) throws IOException {
    Queue<Map.Entry<Row, Run>> heads = new PriorityQueue<>(Map.Entry.comparingByKey(Row.BY_KEY));
    for (Run run : runs) {
      run.next().ifPresent(row -> heads.add(Map.entry(row, run)));
    }
    while (!heads.isEmpty()) {
      Map.Entry<Row, Run> head = heads.remove();
      if (!visitor.test(head.getKey().key(), head.getKey().record())) {
        return false;
      }
      head.getValue().next().ifPresent(row -> heads.add(Map.entry(row, head.getValue())));
    }
    return true;
  }

  private StoreFailedException failed(IOException e) {
    return new StoreFailedException(
        "sorting rows in %s failed: %s; check the disk".formatted(work, e.getMessage()), e);
  }

  /** Discards the rows. The sorter can be used again. */
  @Override
  public void close() {
    rows.clear();
    sizeBytes = 0;
    try {
      while (!runs.isEmpty()) {
        runs.removeLast().delete();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** A file of sorted rows. */
  private static final class Run {
    private final Path file;
    private final SecretKeySpec key = new SecretKeySpec(RandomBytes.next(Hkdf.KEY_BYTES), "AES");
    private int left;
    private @Nullable DataInputStream in;

    Run(Path file) {
      this.file = file;
    }

    void write(List<Row> rows) throws IOException {
      try (DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(
                  new EncryptingOutput(Files.newOutputStream(file), key), BUFFER_BYTES))) {
        for (Row row : rows) {
          out.writeInt(row.key().length);
          out.write(row.key());
          out.writeInt(row.record().length);
          out.write(row.record());
        }
      }
      left = rows.size();
    }

    Optional<Row> next() throws IOException {
      if (left == 0) {
        return Optional.empty();
      }
      if (in == null) {
        InputStream plain =
            new DecryptingInput(
                Files.newInputStream(file),
                key,
                found -> new StoreFailedException("%s %s; check the disk".formatted(file, found)));
        in = new DataInputStream(new BufferedInputStream(plain, BUFFER_BYTES));
      }
      left--;
      return Optional.of(new Row(in.readNBytes(in.readInt()), in.readNBytes(in.readInt())));
    }

    void delete() throws IOException {
      if (in != null) {
        in.close();
      }
      Files.deleteIfExists(file);
    }
  }
}
