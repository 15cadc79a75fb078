package io.tidemark.store;

import io.tidemark.crypto.Chunks;
import io.tidemark.crypto.DecryptingInput;
import io.tidemark.crypto.EncryptingOutput;
import io.tidemark.crypto.Hkdf;
import io.tidemark.crypto.RandomBytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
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

  /** The size of a row's two lengths in a file. */
  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  /** How many files are merged at once. Each takes a descriptor and 72 KiB of heap. */
  private static final int MERGED_RUNS_MAX = 512;

  private static final int ROWS_PER_HEARTBEAT = 1_000;

  private final Path work;
  private final long runBytesMax;
  private final int mergedRunsMax;
  private final Runnable heartbeat;
  private final List<Row> rows = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private long sizeBytes;
  private long handledRows;

  RowSorter(Path work) {
    this(work, () -> {});
  }

  /**
   * @param heartbeat is called regularly until the first row is visited; it may throw to give up
   */
  RowSorter(Path work, Runnable heartbeat) {
    this(work, RUN_BYTES_MAX, MERGED_RUNS_MAX, heartbeat);
  }

  RowSorter(Path work, long runBytesMax, int mergedRunsMax, Runnable heartbeat) {
    this.work = work;
    this.runBytesMax = runBytesMax;
    this.mergedRunsMax = mergedRunsMax;
    this.heartbeat = heartbeat;
  }

  /** Returns the most disk space that sorting these rows takes; 0 if they fit in memory. */
  static long diskBytes(TableTotals table) {
    long runs = Math.ceilDiv(table.bytes() + table.rows() * ROW_OVERHEAD_BYTES + 1, RUN_BYTES_MAX);
    if (runs == 1) {
      return 0;
    }
    long bytes =
        Chunks.sealedBytes(table.bytes() + table.rows() * FRAME_BYTES) + runs * BUFFER_BYTES;
    // An intermediate merge writes its result before it deletes its input.
    return runs <= MERGED_RUNS_MAX ? bytes : bytes + bytes / runs * MERGED_RUNS_MAX;
  }

  private void beat() {
    if (handledRows++ % ROWS_PER_HEARTBEAT == 0) {
      heartbeat.run();
    }
  }

  void add(Row row) {
    beat();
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
        while (runs.size() > mergedRunsMax) {
          mergeOldest(Math.min(mergedRunsMax, runs.size() - mergedRunsMax + 1));
        }
        return merge(runs, row -> visitor.test(row.key(), row.record()));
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
    try (Run.Writer out = addRun()) {
      for (Row row : rows) {
        out.write(row);
      }
    } catch (IOException e) {
      throw failed(e);
    }
    rows.clear();
    sizeBytes = 0;
  }

  private Run.Writer addRun() throws IOException {
    Run run = new Run(Files.createTempFile(work, "sort", null));
    runs.add(run);
    return run.new Writer();
  }

  private void mergeOldest(int count) throws IOException {
    try (Run.Writer out = addRun()) {
      merge(
          runs.subList(0, count),
          row -> {
            beat();
            out.write(row);
            return true;
          });
    }
    for (int i = 0; i < count; i++) {
      runs.removeFirst().delete();
    }
  }

  private interface RowVisitor {
    boolean visit(Row row) throws IOException;
  }

  private static boolean merge(List<Run> runs, RowVisitor visitor) throws IOException {
    Queue<Map.Entry<Row, Run>> heads = new PriorityQueue<>(Map.Entry.comparingByKey(Row.BY_KEY));
    for (Run run : runs) {
      run.next().ifPresent(row -> heads.add(Map.entry(row, run)));
    }
    while (!heads.isEmpty()) {
      Map.Entry<Row, Run> head = heads.remove();
      if (!visitor.visit(head.getKey())) {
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
    private long left;
    private @Nullable DataInputStream in;

    Run(Path file) {
      this.file = file;
    }

    /** Fills the file, once. */
    final class Writer implements Closeable {
      private final DataOutputStream out;

      Writer() throws IOException {
        out =
            new DataOutputStream(
                new BufferedOutputStream(
                    new EncryptingOutput(Files.newOutputStream(file), key), BUFFER_BYTES));
      }

      void write(Row row) throws IOException {
        out.writeInt(row.key().length);
        out.write(row.key());
        out.writeInt(row.record().length);
        out.write(row.record());
        left++;
      }

      @Override
      public void close() throws IOException {
        out.close();
      }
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
