package io.tidemark.core.transaction;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import org.junit.jupiter.api.Test;

final class OpenDatesShareTest {

  private static final TenantId BUSY = new TenantId("busy");
  private static final TenantId QUIET = new TenantId("a-quiet-one");
  private static final int ROWS = OpenDates.TENANT_ROWS_MAX;

  private final TestCluster cluster = TestCluster.withTime();

  private boolean hasRoom(TenantId tenant, long rowsMax) {
    return cluster.store.read(view -> OpenDates.hasRoom(view, tenant, rowsMax));
  }

  @Test
  void oneTenantFillsOnlyHalfOfTheTable() {
    cluster.corrupt(tables -> {
      for (int day = 0; day < ROWS; day++) {
        tables.table(OpenDates.TABLE).put(new OpenDateKey(NamespaceKey.first(BUSY), true, day), 1L);
      }
    });

    assertTrue(hasRoom(BUSY, 2 * ROWS + 2));
    assertFalse(hasRoom(BUSY, 2 * ROWS));
    assertTrue(hasRoom(QUIET, 2 * ROWS));
    assertFalse(hasRoom(QUIET, ROWS));
  }
}
