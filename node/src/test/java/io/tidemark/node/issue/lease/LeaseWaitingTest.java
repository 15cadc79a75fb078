package io.tidemark.node.issue.lease;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.process.IdleCluster;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.lease.LeaseService.Held;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** On an idle cluster, the wait that a response reports is both sufficient and necessary. */
final class LeaseWaitingTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName JOB = new NamespaceName("job");
  private static final Duration TTL = Duration.ofSeconds(3);

  private final IdleCluster cluster = new IdleCluster();
  private final TestingNode node = cluster.n1;
  private final LeaseService leases =
      new LeaseService(
          new ClientCommands(cluster.proposer, node.leaderTracker),
          new ClusterState(cluster, node.log, node.leaderTracker),
          node.context.shares(),
          cluster.clocks,
          cluster.ticker);

  private Optional<Held> visibleLease() {
    return leases.holder(CONTEXT, JOB);
  }

  @Test
  void aLeaseThatIsShownAsFreeCanBeTakenOnAnyNode() {
    leases.acquire(CONTEXT, JOB, "a", TTL);
    cluster.passMillis(TTL.toMillis());

    assertEquals(Optional.empty(), visibleLease());

    // Even by an entry that carries no other clocks.
    assertTrue(
        cluster.nodes.get(1).outcomeOf(new LeaseCommand.Acquire(JOB, "b", 1_000))
            instanceof LeaseOutcome.Leased);
  }

  @Test
  void waitingForTheRemainingTimeIsEnough() {
    leases.acquire(CONTEXT, JOB, "a", TTL);
    long index = cluster.index();
    cluster.passMillis(2_950);
    assertEquals(Duration.ofMillis(50), visibleLease().orElseThrow().left());
    assertEquals(index, cluster.index(), "reading a held lease writes nothing");

    cluster.passMillis(49);
    assertEquals(
        Problem.Code.LEASE_HELD, problemOf(() -> leases.acquire(CONTEXT, JOB, "b", TTL)).code());
    cluster.passMillis(1);
    assertEquals("b", leases.acquire(CONTEXT, JOB, "b", TTL).holder());
  }

  @Test
  void aNodeWhoseClockIsAheadStillShowsTheHolder() {
    leases.acquire(CONTEXT, JOB, "a", TTL);
    node.clock.stepMillis(3_600_000);
    assertEquals(TTL, visibleLease().orElseThrow().left());
  }

  @Test
  void aWatchEndsWhenTheLeaseCanBeTaken() {
    long token = leases.acquire(CONTEXT, JOB, "a", TTL).token();
    var watch = TestingNode.later(() -> leases.watch(CONTEXT, JOB, token, Duration.ofSeconds(30)));
    // The watch may begin at any moment of this.
    await()
        .until(() -> {
          cluster.passMillis(100);
          return watch.isDone();
        });
    assertEquals(Optional.empty(), TestingNode.get(watch));
    leases.acquire(CONTEXT, JOB, "b", TTL);
  }

  @Test
  void aFullPoolHasANumberAfterRetryAfter() {
    leases.claimNumber(CONTEXT, JOB, "a", 1, TTL, null);
    leases.claimNumber(CONTEXT, JOB, "b", 1, TTL.multipliedBy(2), null);

    Problem full = problemOf(() -> leases.claimNumber(CONTEXT, JOB, "c", 1, TTL, null));

    assertEquals(3, full.retryAfterSeconds());
    cluster.passMillis(3_000);
    leases.claimNumber(CONTEXT, JOB, "c", 1, TTL, null);
  }
}
