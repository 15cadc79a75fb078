package io.tidemark.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.tools.bench.IdLedger.Entry;
import org.junit.jupiter.api.Test;

final class IdLedgerTest {
  private static final int IDS = 200_000;

  @Test
  void findsEveryDuplicateAtAnyDistance() {
    IdLedger ledger = new IdLedger(IDS);
    for (int i = 0; i < IDS; i++) {
      assertEquals(Entry.NEW, ledger.add("id-" + i));
    }
    assertEquals(IDS, ledger.size());
    for (int i = 0; i < IDS; i += 97) {
      // A duplicate must be detected even if the ledger is full.
      assertEquals(Entry.FULL, ledger.add("id-" + i));
    }
    IdLedger roomy = new IdLedger(IDS + 1);
    for (int i = 0; i < IDS; i++) {
      roomy.add("id-" + i);
    }
    for (int i = 0; i < IDS; i += 97) {
      assertEquals(Entry.REPEATED, roomy.add("id-" + i));
    }
    assertEquals(IDS, roomy.size());
    assertEquals(Entry.NEW, roomy.add("other"));
    assertEquals(Entry.FULL, roomy.add("one more"));
  }
}
