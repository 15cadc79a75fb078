package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RowSorterTest {
  private static final String MARKER = "order-";
  private static final int ROWS = 3_000;
  private static final long RUN_BYTES = 100_000;
  private static final int MERGED_RUNS_MAX = 5;

  private int heartbeats;

  @TempDir private Path work = Path.of("");

  @ParameterizedTest
  @ValueSource(longs = {RUN_BYTES, Long.MAX_VALUE})
  void rowsComeOutInUnsignedOrderWithTheirRecords(long runBytesMax) throws IOException {
    try (RowSorter sorter = filled(runBytesMax)) {
      assertEquals(runBytesMax == RUN_BYTES, files().size() > 1);
      List<Integer> found = new ArrayList<>();
      assertTrue(
          sorter.drain((key, record) -> {
            int number = ByteBuffer.wrap(key).getInt();
            assertArrayEquals(row(number).record(), record);
            return found.add(number);
          }));
      assertEquals(IntStream.range(0, ROWS).boxed().toList(), found);
      assertEquals(List.of(), files());
    }
  }

  @Test
  void stoppingEarlyDiscardsTheOtherRows() throws IOException {
    try (RowSorter sorter = filled(RUN_BYTES)) {
      assertFalse(sorter.drain((_, _) -> false));
      assertEquals(List.of(), files());
      assertTrue(sorter.drain((_, _) -> false));
    }
  }

  @Test
  void filesHaveNoPlaintextAndChangesToThemAreDetected() throws IOException {
    try (RowSorter sorter = filled(RUN_BYTES)) {
      for (Path file : files()) {
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER));
      }
      Path file = files().getFirst();
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 2] ^= 1;
      Files.write(file, bytes);
      assertThrows(StoreFailedException.class, () -> sorter.drain((_, _) -> true));
    }
    assertEquals(List.of(), files());
  }

  @Test
  void manyFilesAreMergedInStagesWithAHeartbeat() throws IOException {
    try (RowSorter sorter = filled(RUN_BYTES / 10)) {
      assertTrue(files().size() > MERGED_RUNS_MAX * MERGED_RUNS_MAX);
      assertEquals(3, heartbeats);
      List<Integer> found = new ArrayList<>();
      sorter.drain((key, _) -> {
        if (found.isEmpty()) {
          assertEquals(MERGED_RUNS_MAX, work.toFile().list().length);
          assertTrue(heartbeats >= 6, "heartbeats: " + heartbeats);
        }
        return found.add(ByteBuffer.wrap(key).getInt());
      });
      assertEquals(IntStream.range(0, ROWS).boxed().toList(), found);
      assertEquals(List.of(), files());
    }
  }

  @Test
  void theEstimateCoversTheFiles() throws IOException {
    TableTotals table = TableTotals.EMPTY;
    byte[] record = new byte[10_000];
    try (RowSorter sorter = new RowSorter(work)) {
      while (files().isEmpty()) {
        assertEquals(0, RowSorter.diskBytes(table));
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(table.rows()).array();
        sorter.add(new Row(key, record));
        table = table.plus(HistoryTables.key(1, key), record);
      }
      long sizeBytes = Files.size(files().getFirst());
      assertTrue(RowSorter.diskBytes(table) >= sizeBytes);
      assertTrue(RowSorter.diskBytes(table) < sizeBytes * 1.01);
    }
  }

  private RowSorter filled(long runBytesMax) {
    List<Row> rows =
        new ArrayList<>(IntStream.range(0, ROWS).mapToObj(RowSorterTest::row).toList());
    Collections.shuffle(rows, new Random(1));
    RowSorter sorter = new RowSorter(work, runBytesMax, MERGED_RUNS_MAX, () -> heartbeats++);
    rows.forEach(sorter::add);
    return sorter;
  }

  private static Row row(int number) {
    return new Row(
        ByteBuffer.allocate(Integer.BYTES).putInt(number).array(),
        (MARKER + number).repeat(number % 40).getBytes(StandardCharsets.UTF_8));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(work)) {
      return files.toList();
    }
  }
}
