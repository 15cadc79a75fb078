package io.tidemark.node.issue.lease;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class LeaseServiceTest {

  private static final TenantId ACME = new TenantId("acme");
  private static final Duration LIFE = Duration.ofMinutes(1);

  private final TestingNode node = new TestingNode();
  private final LeaseService service =
      new LeaseService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          node.context.shares(),
          new VoterClocks(
              new NodeName("n1"),
              _ ->
                  Map.of(
                      new NodeName("n1"), CompletableFuture.completedFuture(node.clock.millis())),
              Optional::empty,
              node.clock,
              node.ticker),
          new TestingTicker());

  /** A tenant may use half of the maximum number of pools. */
  private void fillPools() {
    node.log
        .store()
        .writeOnly(tables -> {
          tables
              .table(TenantRecord.TABLE)
              .put(ACME, new TenantRecord(ACME, TenantLimits.NONE, 0, 0, 0, 0));
          for (int i = 0; i < PoolRecord.TABLE.userRowsMax() / 2; i++) {
            NamespaceName name = new NamespaceName("known-" + i);
            tables
                .table(PoolRecord.TABLE)
                .put(new NamespaceKey(ACME, name), new PoolRecord(10, 0, null));
          }
        });
  }

  private Object claim(TenantId tenant, String pool) {
    return requested(
        () -> service.claimNumber(context(tenant), new NamespaceName(pool), "me", 10, LIFE, null));
  }

  private static <T> T requested(Supplier<T> call) {
    return get(later(call));
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  private static RequestContext context(TenantId tenant) {
    return new RequestContext(tenant, "shop", "r-1");
  }

  @Test
  void aTenantWithAsManyWorkerPoolsAsRemainFreeGetsNoMore() {
    fillPools();
    assertEquals(Problem.Code.LIMIT_REACHED, problemOf(() -> claim(ACME, "new")).code());
    assertDoesNotThrow(() -> claim(ACME, "known-7"));
    assertDoesNotThrow(() -> claim(TenantId.DEFAULT, "new"));
  }

  @Test
  void watchersOfALeaseNeitherWriteNorSpinWhileTimeIsHeld() {
    NamespaceName lease = new NamespaceName("nightly-report");
    RequestContext context = context(TenantId.DEFAULT);
    granted(() -> service.acquire(context, lease, "host-7", LIFE));
    node.clock.stepMillis(Duration.ofDays(4_000).toMillis());
    // This read reports the clock, which begins the hold.
    assertTrue(requested(() -> service.holder(context, lease)).isPresent());

    int entries = node.log.submitted().size();
    Duration left = requested(() -> service.holder(context, lease)).orElseThrow().left();
    assertEquals(Duration.ofSeconds(1), left);
    assertEquals(entries, node.log.submitted().size());
  }

  @Test
  void onlyTheHoldersTokenReleasesALease() {
    NamespaceName lease = new NamespaceName("nightly-report");
    RequestContext context = context(TenantId.DEFAULT);
    long token = granted(() -> service.acquire(context, lease, "host-7", LIFE)).token();
    assertFalse(granted(() -> service.release(context, lease, token - 1)));
    assertTrue(granted(() -> service.release(context, lease, token)));
  }
}
