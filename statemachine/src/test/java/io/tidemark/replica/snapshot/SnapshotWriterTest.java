package io.tidemark.replica.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.store.MemoryStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotWriterTest {

  @TempDir private Path home;

  private final MemoryStore store = new MemoryStore();

  private long written() {
    return store.read(view -> SnapshotWriter.write(view, home.resolve("snapshot"))).rows();
  }

  @Test
  void rowsWithTheirOwnBudgetDoNotFailTheRowCountCheck() {
    store.writeOnly(tables -> ReplicatedState.begin(tables, "cluster"));
    long before = written();
    store.writeOnly(
        tables -> tables.table(TenantRecord.TABLE).put(TenantId.DEFAULT, TenantRecord.BEGINNING));
    assertEquals(before + 1, written());
  }

  @Test
  void aRowThatTheStoreHasLostIsDetected() {
    store.writeOnly(tables -> ReplicatedState.begin(tables, "cluster"));
    store.writeOnly(tables ->
        tables
            .table(NamespaceRecord.TABLE)
            .delete(new NamespaceKey(TenantId.DEFAULT, NamespaceName.DEFAULT)));
    assertThrows(BrokenInvariantException.class, this::written);
  }
}
