package io.tidemark.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.store.MemoryStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class IdempotencyIndexTest {

  private static final TenantId ACME = new TenantId("acme");

  private final MemoryStore store = new MemoryStore();

  @Test
  void aKeyThatIsUsedAgainSurvivesTheDeletionOfItsFirstBatch() {
    store.writeOnly(tables -> {
      IdempotencyIndex index = new IdempotencyIndex(tables);
      index.append(7, batch(key(ACME, "a"), key(ACME, "b")));
      index.append(9, batch(key(ACME, "a"), key(TenantId.DEFAULT, "a")));
      assertEquals(3, index.sizeOf(ACME));
      assertEquals(0, index.deleteFirstIfExpired(6));
      assertEquals(2, index.deleteFirstIfExpired(7));
      assertEquals(0, index.deleteFirstIfExpired(8));
      assertEquals(9, index.get(key(ACME, "a")).endMillis());
      assertNull(index.get(key(ACME, "b")));
      assertEquals(1, index.sizeOf(ACME));
      assertEquals(1, index.sizeOf(TenantId.DEFAULT));
    });
  }

  /**
   * Otherwise a node that loaded a snapshot would have other rows than one that applied the log.
   */
  @Test
  void noRowRemainsAfterTheLastBatch() {
    store.writeOnly(tables -> {
      IdempotencyIndex index = new IdempotencyIndex(tables);
      index.append(7, batch(key(ACME, "a")));
      assertEquals(1, index.deleteFirstIfExpired(7));
      Schema.CURRENT
          .stored()
          .forEach(table -> assertEquals(0, tables.table(table.id()).rows(), table.id().name()));
    });
  }

  @Test
  void aMissingBatchIsAFaultAndNotAnUnknownRequest() {
    store.writeOnly(tables -> {
      IdempotencyIndex index = new IdempotencyIndex(tables);
      index.append(7, batch(key(ACME, "a")));
      tables.table(IdempotencyBatch.TABLE).delete(7L);
      assertThrows(BrokenInvariantException.class, () -> index.get(key(ACME, "a")));
    });
  }

  private static IdempotencyRecordKey key(TenantId tenant, String name) {
    return new IdempotencyRecordKey(tenant, RequestHash.of(List.of(name)));
  }

  private static IdempotencyBatch batch(IdempotencyRecordKey... keys) {
    return new IdempotencyBatch(
        1,
        Stream.of(keys)
            .map(key ->
                new IdempotencyBatch.Item(
                    key, RequestHash.LOWEST, new IncarnationOutcome.ClockReported()))
            .toList());
  }
}
