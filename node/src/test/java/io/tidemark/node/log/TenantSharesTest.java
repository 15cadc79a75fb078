package io.tidemark.node.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.store.MemoryStore;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TenantSharesTest {
  private static final TenantId ACME = new TenantId("acme");
  private static final TenantId OTHER = new TenantId("other");
  private static final int HALF = (int) PoolRecord.TABLE.userRowsMax() / 2;

  private int reads;
  private final MemoryStore store = new MemoryStore();
  private final TestingTicker ticker = new TestingTicker();
  private final Queue<Runnable> counting = new ArrayDeque<>();
  private final TenantShares shares =
      new TenantShares(
          new StateReader() {
            @Override
            public <R> R read(Function<? super View, R> query) {
              reads++;
              return store.read(query);
            }
          },
          ticker,
          counting::add);

  @BeforeEach
  void formCluster() {
    store.writeOnly(tables -> ReplicatedState.begin(tables, "cluster"));
  }

  private static NamespaceKey pool(TenantId tenant, int number) {
    return new NamespaceKey(tenant, new NamespaceName("p" + number));
  }

  private void use(TenantId tenant, int from, int to) {
    store.writeOnly(tables -> {
      for (int i = from; i < to; i++) {
        tables.table(PoolRecord.TABLE).put(pool(tenant, i), new PoolRecord(10, 0, null));
      }
    });
  }

  private void make(TenantId tenant) {
    store.writeOnly(tables ->
        tables
            .table(TenantRecord.TABLE)
            .put(tenant, new TenantRecord(tenant, TenantLimits.NONE, 0, 0, 0, 0)));
  }

  /** Checks for capacity after the pending count has finished. */
  private boolean hasRoom(TenantId tenant, int number) {
    shares.hasRoom(TenantShares.POOLS, pool(tenant, number));
    counting.forEach(Runnable::run);
    counting.clear();
    return shares.hasRoom(TenantShares.POOLS, pool(tenant, number));
  }

  @Test
  void oneTenantLeavesRoomForAnother() {
    make(ACME);
    use(ACME, 0, HALF - 1);
    assertTrue(hasRoom(ACME, HALF));
    use(ACME, HALF - 1, HALF);
    assertFalse(hasRoom(ACME, HALF));
    assertTrue(hasRoom(ACME, 7), "the tenant already has this pool");
    assertTrue(hasRoom(OTHER, 0));
    use(OTHER, 0, HALF / 2);
    ticker.advanceMillis(10_000);
    assertFalse(hasRoom(OTHER, HALF));
  }

  @Test
  void aCountIsSplitIntoShortReadsAndCountsEachRowOnce() {
    make(ACME);
    use(ACME, 0, HALF - 1);
    use(OTHER, 0, 1);
    shares.hasRoom(TenantShares.POOLS, pool(ACME, HALF));
    reads = 0;
    counting.remove().run();
    assertTrue(reads > 1);
    assertTrue(hasRoom(ACME, HALF), "one row fewer than remain free");
    use(OTHER, 1, 2);
    assertFalse(hasRoom(ACME, HALF));
  }

  @Test
  void aSoleTenantMayUseAllCapacity() {
    use(TenantId.DEFAULT, 0, HALF + 1);
    assertTrue(hasRoom(TenantId.DEFAULT, HALF + 1));
  }

  @Test
  void noTenantIsRefusedWhileOtherRowsCanBeEvicted() {
    make(ACME);
    use(ACME, 0, HALF);
    assertFalse(hasRoom(ACME, HALF));
    TenantShares.Share<NamespaceKey> forgetting =
        new TenantShares.Share<>(
            PoolRecord.TABLE, NamespaceKey::first, NamespaceKey::tenant, view -> true);
    assertTrue(shares.hasRoom(forgetting, pool(ACME, HALF)));
  }

  @Test
  void requestsDoNotWaitForACount() {
    make(ACME);
    use(ACME, 0, HALF);
    assertTrue(shares.hasRoom(TenantShares.POOLS, pool(ACME, HALF)));
    assertTrue(counting.size() == 1 && shares.hasRoom(TenantShares.POOLS, pool(ACME, HALF)));
    assertTrue(counting.size() == 1, "only one count runs at a time");
  }
}
