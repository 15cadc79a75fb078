package io.tidemark.tools.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ColumnsTest {

  @Test
  void theWorkPerCellDoesNotGrowWithTheTable() {
    AtomicInteger reads = new AtomicInteger();
    List<String> row =
        new AbstractList<>() {
          @Override
          public String get(int column) {
            reads.incrementAndGet();
            return "1234";
          }

          @Override
          public int size() {
            return 2;
          }
        };

    String table = Columns.aligned(List.of("ID", "ORDER"), Collections.nCopies(1_000, row));

    assertEquals("ID    ORDER\n" + "1234  1234\n".repeat(1_000), table);
    assertTrue(reads.get() <= 4_000, reads + " reads of 2,000 cells");
  }
}
