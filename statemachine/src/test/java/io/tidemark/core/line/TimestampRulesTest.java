package io.tidemark.core.line;

import static io.tidemark.core.line.CounterScenario.range;
import static io.tidemark.core.line.CounterScenario.rangeOf;
import static io.tidemark.core.line.LineCommand.ReserveTimestamps.NO_END;
import static io.tidemark.layout.TimestampLayout.first;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.issuer.IssuerRules;
import io.tidemark.core.line.LineCommand.ReserveTimestamps;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import org.junit.jupiter.api.Test;

final class TimestampRulesTest {

  private static final long NOW = TestCluster.BEGIN_MILLIS;
  private static final NamespaceRule RULE = NamespaceRule.of(Kind.TIMESTAMP);

  private final TestCluster cluster = TestCluster.withTime();
  private TestProcess n1 = startWithSecret();
  private NamespaceRecord events = n1.put("events", RULE);

  private TestProcess startWithSecret() {
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    cluster.apply(
        cluster.envelope(
            new NodeName("n1"),
            IncarnationNumber.NONE,
            NOW,
            cluster.nextNonce(),
            TestCommands.registerIncarnation("with-a-secret", secret)));
    return cluster.start("n1");
  }

  private ReserveTimestamps command(long stamp, long count, long endMillis) {
    return new ReserveTimestamps(events.name(), events.generation(), stamp, count, endMillis);
  }

  private IdRange reserve(long stamp, long count, long endMillis) {
    return rangeOf(n1.propose(command(stamp, count, endMillis)));
  }

  private String refused(RejectionReason reason, Command command) {
    return ((Outcome.Rejected)
            cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command)))
        .detail();
  }

  private LineRecord line() {
    return cluster
        .find(view -> view.table(LineRecord.TABLE).get(CounterScenario.keyOf(events)))
        .orElseThrow();
  }

  private long unreserved() {
    return cluster.store.read(view -> TimestampRules.unreserved(view, events));
  }

  /** Restores the present state, so that the floor is 61 s ahead. */
  private void restore() {
    cluster.corrupt(
        new Restoration(
                "7c9e6679-7425-40de-944b-e07fc1f90ae7",
                1_000,
                10,
                new Restoration.Cutoff(NOW, 1_000),
                null,
                Restoration.NamespaceBounds.NONE)
            ::applyTo);
    cluster.changeVoters("n1", "n2", "n3");
    n1 = cluster.start("n1");
    cluster.start("n2");
    cluster.start("n3");
  }

  @Test
  void aRangeBeginsAtTheHighestOfTheStampTheMarkAndReplicatedTime() {
    assertEquals(
        range(first(NOW) + 7, first(NOW) + 10), reserve(first(NOW - 9_000) + 7, 3, NO_END));
    assertEquals(range(first(NOW) + 10, first(NOW) + 11), reserve(first(NOW) + 2, 1, NO_END));
    assertEquals(first(NOW + 5) + 4, reserve(first(NOW + 5) + 4, 1, NO_END).first());
    assertEquals(0L, cluster.store.<Long>read(view -> view.table(GapRecord.TABLE).rows()));
  }

  @Test
  void aRangeReachesItsEndOrItsCountWhicheverIsFurther() {
    assertEquals(range(first(NOW), first(NOW + 1_000)), reserve(first(NOW), 1, NOW + 1_000));
    assertEquals(
        range(first(NOW + 1_000), first(NOW + 1_000) + 5), reserve(first(NOW), 5, NOW + 1_000));
  }

  @Test
  void onlyARangeWithAnEndIsTheLeadersAndAnIssuerMayNotReserveIt() {
    long term = cluster.elect();
    reserve(first(NOW), 1, NOW + 1_000);
    assertTrue(line().showsRangeOf(term));
    reserve(first(NOW), 1, NO_END);
    assertFalse(line().showsRangeOf(term));

    assertTrue(IssuerRules.isAllowed(n1.envelope(1, command(0, 1, NO_END))));
    assertFalse(IssuerRules.isAllowed(n1.envelope(1, command(0, 1, NOW))));
  }

  @Test
  void aRetryGetsAnotherRange() {
    Command command = command(first(NOW), 2, NO_END);
    assertEquals(rangeOf(n1.propose(77, command)).end(), rangeOf(n1.propose(77, command)).first());
  }

  @Test
  void nothingIsGrantedBeyondAMinuteAfterReplicatedTime() {
    long limit = first(NOW + 60_000);
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(0, 1, NOW + 60_001));
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(0, 1, Long.MAX_VALUE));
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(limit - 1, 2, NO_END));
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(Long.MAX_VALUE, 2, NO_END));

    assertEquals(limit, reserve(limit - 1, 1, NO_END).end());
    refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(0, 1, NO_END));
    cluster.passMillis(1);
    assertEquals(limit, reserve(0, 1, NO_END).first());
  }

  @Test
  void malformedCommandsAndThoseOfSequencesAreRefused() {
    refused(RejectionReason.BAD_COMMAND, command(-1, 1, NO_END));
    refused(RejectionReason.BAD_COMMAND, command(0, 0, NO_END));
    refused(RejectionReason.BAD_COMMAND, command(0, Long.MAX_VALUE, NO_END));
    refused(RejectionReason.BAD_COMMAND, command(0, 1, -1));
    refused(RejectionReason.WRONG_KIND, TestProcess.reserveCommand(events, 1, 1));
    refused(
        RejectionReason.WRONG_KIND,
        TestCommands.raiseHighWaterMark(events.name(), PeriodLabel.NONE, 5));

    events = n1.put("orders", SequenceRule.DEFAULT);
    refused(RejectionReason.WRONG_KIND, command(0, 1, NO_END));
  }

  @Test
  void aDeletedNamespaceComesBackAtItsMarkAndOnlyAsTheSameKind() {
    long mark = reserve(0, 1, NOW + 1_000).end();
    n1.propose(new NamespaceCommand.DeleteNamespace(events.name(), Precondition.none()));
    Command outdated = command(0, 1, NO_END);
    refused(RejectionReason.NAMESPACE_NOT_FOUND, outdated);
    refused(
        RejectionReason.RULE_FROZEN,
        TestCommands.putNamespace(
            events.name(), NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none()));

    events = n1.put("events", RULE);

    assertTrue(events.pastUse().reserved(), "which keeps a later tenant from taking the name");
    refused(RejectionReason.STALE_GENERATION, outdated);
    assertEquals(mark, reserve(0, 1, NO_END).first());
  }

  @Test
  void theKindNeedsItsFeatureLevelWhateverElseTheRuleHas() {
    cluster.changeFeatureLevel(FeatureLevel.TIMESTAMPS - 1);
    refused(
        RejectionReason.UNKNOWN_FEATURE,
        TestCommands.putNamespace(
            new NamespaceName("other"), RULE.withRetention(60_000), Precondition.none()));
  }

  @Test
  void aFullStateStartsNoLineButContinuesOne() {
    NamespaceRecord unused = n1.put("unused", RULE);
    reserve(0, 1, NO_END);
    cluster.fillUp();

    assertEquals(1, reserve(0, 1, NO_END).count());
    events = unused;
    refused(RejectionReason.STATE_FULL, command(0, 1, NO_END));
  }

  @Test
  void aRestoreLeavesTheMarkAndEveryNamespaceContinuesAtTheFloor() {
    long mark = reserve(0, 1, NOW + 1_000).end();
    restore();
    long floor = first(NOW + 61_000);

    assertEquals(mark, line().highWaterMark());
    assertEquals(floor, unreserved());
    String early = refused(RejectionReason.CLOCK_OUT_OF_BOUNDS, command(first(NOW), 1, NO_END));
    assertTrue(early.contains("restored from a backup"), early);

    cluster.passMillis(1_001);
    assertEquals(floor, reserve(first(NOW), 1, NO_END).first());
    events = n1.put("created-after-the-backup", RULE);
    assertEquals(floor, unreserved());
    assertEquals(floor, reserve(first(NOW), 1, NO_END).first());
  }

  @Test
  void aFormerSequenceThatWasDeclaredNewIsNotTakenForUsedByARestore() {
    restore();
    NamespaceName name = new NamespaceName("changed");
    n1.granted(
        NamespaceOutcome.NamespacePut.class,
        new NamespaceCommand.PutNamespace(
            name, NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none(), true, false));
    events = n1.put("changed", RULE);
    restore();
    cluster.passMillis(1_001);

    assertEquals(first(NOW + 61_000), reserve(0, 1, NO_END).first());
  }
}
