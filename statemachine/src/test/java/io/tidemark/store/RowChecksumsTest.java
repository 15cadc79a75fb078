package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.encoding.TableEncoding;
import io.tidemark.store.RowChecksums.Entry;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class RowChecksumsTest {

  @AutoClose private final RowChecksums checksums = new RowChecksums();

  @Test
  void itAgreesWithAMapThroughCommitsAndRollbacks() {
    Random random = new Random(1);
    Map<Integer, Entry> committed = new HashMap<>();
    for (int transaction = 0; transaction < 30; transaction++) {
      Map<Integer, Entry> changed = new HashMap<>(committed);
      for (int i = 0; i < 4_000; i++) {
        int key = random.nextInt(40_000);
        Entry entry = random.nextInt(4) == 0 ? null : new Entry(random.nextInt(), i);
        checksums.set(row(key), entry);
        changed.put(key, entry);
      }
      if (transaction % 3 == 0) {
        checksums.rollBack();
      } else {
        checksums.commit();
        committed = changed;
      }
    }
    for (int key = 0; key < 40_000; key++) {
      assertEquals(committed.get(key), checksums.get(row(key)));
    }
  }

  @Test
  void aRowTakesAtMostThirtyBytes() {
    for (int rows = 1; rows <= 500_000; rows++) {
      checksums.set(row(rows), new Entry(1, 2));
      checksums.commit();
      if (rows >= 200_000 && rows % 1_000 == 0) {
        assertTrue(checksums.sizeBytes() <= 30L * rows, checksums.sizeBytes() + " for " + rows);
      }
    }
  }

  @Test
  void onlyARowThatChangedAfterAReaderBeganMayDiffer() {
    checksums.set(row(1), new Entry(1, 2));
    checksums.commit();
    long seen = checksums.changes();
    checksums.set(row(2), new Entry(1, 2));

    assertFalse(checksums.mayHaveChanged(row(1), seen));
    assertTrue(checksums.mayHaveChanged(row(2), seen));

    for (int i = 1; i < RowChecksums.RECENT_MAX; i++) {
      checksums.set(row(3), new Entry(i, 2));
    }
    checksums.commit();
    assertFalse(checksums.mayHaveChanged(row(1), seen));
    assertTrue(checksums.mayHaveChanged(row(2), seen));

    checksums.set(row(3), null);
    assertFalse(checksums.mayHaveChanged(row(1), seen), "a large write displaces nothing yet");
    checksums.commit();
    assertTrue(checksums.mayHaveChanged(row(2), seen), "its change has left the ring");
  }

  @Test
  void theTableAndTheLengthOfAKeyCount() {
    byte[] longest = new byte[TableEncoding.KEY_BYTES_MAX];
    assertNotEquals(checksums.hash(1, longest), checksums.hash(2, longest));
    assertNotEquals(checksums.hash(1, new byte[] {7}), checksums.hash(1, new byte[] {0, 7}));
  }

  private RowHash row(int key) {
    return checksums.hash(1, ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
  }
}
