package io.tidemark.core.lease;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaseRulesTest {

  private static final NamespaceName TILL = new NamespaceName("till");
  private static final long SECOND = 1_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");

  private static Command acquire(String holder, long ttlMillis) {
    return new LeaseCommand.Acquire(TILL, holder, ttlMillis);
  }

  private LeaseOutcome.Leased leased(TestProcess node, String holder, long ttlMillis) {
    return node.granted(LeaseOutcome.Leased.class, acquire(holder, ttlMillis));
  }

  private boolean released(long token) {
    return n1.granted(LeaseOutcome.Released.class, new LeaseCommand.Release(TILL, token)).wasHeld();
  }

  private LeaseOutcome.NumberClaimed claimed(String holder) {
    return n1.granted(
        LeaseOutcome.NumberClaimed.class,
        new LeaseCommand.ClaimNumber(TILL, holder, 1, 60 * SECOND, null));
  }

  @Test
  void aLeaseHasOneHolderUntilItExpiresAndFencingTokensIncrease() {
    LeaseOutcome.Leased first = leased(n1, "a", 30 * SECOND);
    assertFalse(first.renewed());
    assertRejected(RejectionReason.LEASE_HELD, n2.propose(acquire("b", SECOND)));
    cluster.passMillis(20 * SECOND);
    LeaseOutcome.Leased renewed = leased(n2, "a", 30 * SECOND);
    assertTrue(renewed.renewed());
    assertEquals(first.lease().token(), renewed.lease().token());
    cluster.passMillis(29 * SECOND);
    assertRejected(RejectionReason.LEASE_HELD, n1.propose(acquire("b", SECOND)));
    cluster.passMillis(SECOND);
    assertTrue(leased(n1, "b", SECOND).lease().token() > first.lease().token());
  }

  @Test
  void aRenewalNeverShortensALease() {
    leased(n1, "a", 60 * SECOND);
    leased(n1, "a", SECOND);
    cluster.passMillis(30 * SECOND);
    assertRejected(RejectionReason.LEASE_HELD, n1.propose(acquire("b", SECOND)));
  }

  @Test
  void aLeaseSurvivesALossOfQuorum() {
    leased(n1, "a", 90 * SECOND);
    cluster.passMillis(3_600 * SECOND);
    assertRejected(RejectionReason.LEASE_HELD, n1.propose(acquire("b", SECOND)));
    cluster.passMillis(60 * SECOND);
    assertFalse(leased(n1, "b", SECOND).renewed());
  }

  @Test
  void onlyTheCurrentTokenCanReleaseALease() {
    long token = leased(n1, "a", 30 * SECOND).lease().token();
    assertFalse(released(token - 1));
    assertRejected(RejectionReason.LEASE_HELD, n1.propose(acquire("b", SECOND)));
    assertTrue(released(token));
    assertFalse(released(token));
    long next = leased(n1, "b", 30 * SECOND).lease().token();
    assertTrue(next > token);
    assertFalse(released(token));
    assertRejected(RejectionReason.LEASE_HELD, n1.propose(acquire("a", SECOND)));
  }

  @Test
  void fencingTokensKeepIncreasingAfterALeaseIsDeletedAndAfterARestore() {
    long token = leased(n1, "a", SECOND).lease().token();
    cluster.passMillis(10 * SECOND);
    n1.granted(
        LeaseOutcome.Leased.class,
        new LeaseCommand.Acquire(new NamespaceName("other"), "a", SECOND));
    assertEquals(1L, cluster.find(view -> view.table(LeaseRecord.TABLE).rows()).orElseThrow());
    long later = leased(n1, "a", SECOND).lease().token();
    assertTrue(later > token);
  }

  private static Command claim(String holder, int first, int last) {
    return new LeaseCommand.ClaimNumber(TILL, holder, 2, 60 * SECOND, new WorkerRange(first, last));
  }

  private int number(Command claim) {
    return n1.granted(LeaseOutcome.NumberClaimed.class, claim).number();
  }

  @Test
  void aGeneratorGetsOnlyNumbersOfItsRange() {
    assertEquals(2, number(claim("a", 2, 3)));
    assertEquals(3, number(claim("b", 2, 3)));
    assertEquals(2, number(claim("a", 2, 3)));
    assertRejected(RejectionReason.NO_WORKER_FREE, n1.propose(claim("c", 2, 3)));
    assertRejected(RejectionReason.RULE_INVALID, n1.propose(claim("a", 0, 1)));
    assertRejected(RejectionReason.RULE_INVALID, n1.propose(claim("c", 2, 4)));
    assertRejected(
        RejectionReason.NO_WORKER_FREE,
        n1.propose(new LeaseCommand.ClaimNumber(TILL, "d", 2, SECOND, null)));
    assertEquals(0, number(claim("d", 0, 3)));
    assertEquals(1, number(claim("e", 1, 3)));
    cluster.passMillis(30 * SECOND);
    assertRejected(RejectionReason.NO_WORKER_FREE, n1.propose(claim("c", 2, 3)));
    cluster.passMillis(32 * SECOND);
    assertEquals(2, number(claim("c", 2, 3)));
  }

  @Test
  void aGeneratorWithoutARangeKeepsItsNumberWhenAnotherNarrowsThePool() {
    var any = new LeaseCommand.ClaimNumber(TILL, "a", 2, SECOND, null);
    assertEquals(0, number(any));
    assertEquals(2, number(claim("b", 2, 3)));

    assertEquals(0, number(any));
    assertEquals(3, number(new LeaseCommand.ClaimNumber(TILL, "c", 2, SECOND, null)));
  }

  @Test
  void noTwoGeneratorsHoldTheSameWorkerNumberForTheSameTime() {
    LeaseOutcome.NumberClaimed a = claimed("a");
    LeaseOutcome.NumberClaimed b = claimed("b");
    assertEquals(Set.of(0, 1), new HashSet<>(Set.of(a.number(), b.number())));
    assertRejected(
        RejectionReason.NO_WORKER_FREE,
        n1.propose(new LeaseCommand.ClaimNumber(TILL, "c", 1, 60 * SECOND, null)));
    cluster.passMillis(30 * SECOND);
    LeaseOutcome.NumberClaimed renewed = claimed("a");
    assertEquals(a.number(), renewed.number());
    assertEquals(a.window().startMillis(), renewed.window().startMillis());
    assertTrue(renewed.window().endMillis() > a.window().endMillis());
    cluster.passMillis(31 * SECOND);
    LeaseOutcome.NumberClaimed c = claimed("c");
    assertEquals(b.number(), c.number());
    assertTrue(c.window().startMillis() >= b.window().endMillis());
    assertTrue(c.token() > b.token());
    Command larger = new LeaseCommand.ClaimNumber(TILL, "d", 2, 60 * SECOND, null);
    assertRejected(RejectionReason.RULE_INVALID, n1.propose(larger));
    cluster.passMillis(30 * SECOND);
    assertRejected(RejectionReason.RULE_INVALID, n1.propose(larger));
    cluster.passMillis(31 * SECOND);
    assertTrue(
        n1.granted(LeaseOutcome.NumberClaimed.class, larger).window().startMillis()
            >= c.window().endMillis());
  }
}
