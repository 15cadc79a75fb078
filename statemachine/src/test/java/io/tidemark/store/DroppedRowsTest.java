package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.value.TenantId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DroppedRowsTest {
  private static final TenantId PURGED = new TenantId("acme");
  private static final TenantId OTHER = new TenantId("acme2");

  /** Has no repetition, so compression leaves it as it is. */
  private static final String SECRET = "Zq7Xw3Kp9Lm5";

  @TempDir private Path directory;

  @Test
  void aSingleDeletedRowLeavesTheFiles() throws IOException {
    try (HybridStore store = HybridStore.openEmpty(directory.resolve("live"), 64 << 20)) {
      store.writeOnly(tables -> {
        ReplicatedState.begin(tables, "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab");
        tables.table(SeriesRecord.TABLE).put(keyOf(PURGED), new SeriesRecord(SECRET, 2));
        tables.table(SeriesRecord.TABLE).put(keyOf(OTHER), new SeriesRecord("kept", 3));
      });
      assertTrue(checkpointHasSecret(store, "before"));
      store.writeOnly(tables -> tables.table(SeriesRecord.TABLE).delete(keyOf(PURGED)));
      assertTrue(checkpointHasSecret(store, "deleted"));

      assertTrue(store.dropDeleted(PURGED));

      assertFalse(checkpointHasSecret(store, "dropped"));
      assertFalse(store.dropDeleted(PURGED));
      store.verifyHistory(() -> true);
    }
  }

  private static SeriesKey keyOf(TenantId tenant) {
    return SeriesKey.of(tenant, 1, "s");
  }

  private boolean checkpointHasSecret(HybridStore store, String name) throws IOException {
    try (Stream<Path> files =
        Files.list(store.checkpoint(directory.resolve(name), _ -> directory.resolve(name)))) {
      for (Path file : files.toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET)) {
          return true;
        }
      }
      return false;
    }
  }
}
