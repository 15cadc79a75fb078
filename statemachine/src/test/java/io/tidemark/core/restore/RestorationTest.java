package io.tidemark.core.restore;

import static io.tidemark.core.TestCluster.BEGIN_MILLIS;
import static io.tidemark.core.restore.RepeatedRestoreTest.NEW;
import static io.tidemark.core.restore.RepeatedRestoreTest.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.LineStarts;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.period.Reset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The individual effects of a restore. */
class RestorationTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = startWithSecret(cluster);

  private static TestProcess startWithSecret(TestCluster cluster) {
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    cluster.apply(
        cluster.envelope(
            new NodeName("n1"),
            IncarnationNumber.NONE,
            cluster.nowMillis(),
            cluster.nextNonce(),
            TestCommands.registerIncarnation("with-a-secret", secret)));
    return cluster.start("n1");
  }

  private Restoration restoration(long valuesMax) {
    return new Restoration(
        NEW,
        valuesMax,
        1 << 16,
        new Cutoff(cluster.nowMillis(), 1_000),
        null,
        NamespaceBounds.NONE);
  }

  private ClusterRecord restored(long valuesMax) {
    cluster.corrupt(restoration(valuesMax)::applyTo);
    return cluster.cluster();
  }

  @Test
  void theNewClusterHasItsOwnIdAndKeepsLineageAndSecret() {
    ClusterRecord before = cluster.cluster();
    ClusterRecord after = restored(10);
    assertEquals(NEW, after.clusterId());
    assertEquals(before.lineage(), after.lineage());
    assertEquals(before.secret(), after.secret());
    assertEquals(before.epoch() + 1, after.epoch());
    assertEquals(before.nextIncarnation() + (1 << 16), after.nextIncarnation());
    assertEquals(Restoration.BEGIN, after.applied());
    assertEquals(before.featureLevel(), after.featureLevel());
    assertTrue(after.featureLevel() >= FeatureLevel.FLOOR);
    assertTrue(after.current().isEmpty() && after.voters().isEmpty(), "no members are known yet");
  }

  @Test
  void aMarkIsRaisedInStepsOfItsLine() {
    NamespaceRecord tens =
        n1.put(
            "tens", SequenceRule.plain(SequenceMode.RANGE, 5, 10, 100_000, new RangeSize(1, 100)));
    assertEquals(new IdRange(5, 35, 10), n1.reserve(tens, 3));
    restored(100);
    assertEquals(1_035, lines(cluster.store).values().iterator().next().highWaterMark());
  }

  @Test
  void aLineThatMayHaveRunOutIsExhaustedAndNeverRestarts() {
    NamespaceRecord few =
        n1.put("few", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 50, new RangeSize(1, 100)));
    n1.reserve(few, 10);
    restored(Long.MAX_VALUE);
    LineRecord line = lines(cluster.store).values().iterator().next();
    assertEquals(SequenceRule.VALUE_MAX + 1, line.highWaterMark());
    assertEquals(0, few.rule().sequence().remainingFrom(line.highWaterMark()));
  }

  @Test
  void aLimitThatWasLiftedAfterTheBackupDoesNotBoundTheRaise() {
    NamespaceRecord few =
        n1.put("few", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 50, new RangeSize(1, 100)));
    n1.reserve(few, 10);
    restored(1_000);
    assertEquals(1_011, lines(cluster.store).values().iterator().next().highWaterMark());
  }

  private static final long DAY_MILLIS = 86_400_000;

  /** Returns the first value of a day's line when the floor is 100 values. */
  private static long firstOf(
      String day, String zone, long startMillis, long floorMillis, boolean exact) {
    SequenceRule daily =
        SequenceRule.DEFAULT.withTemplate("{date:yyyyMMdd}-{seq}", Reset.DAILY, zone);
    return firstValueOf(
        new EpochFloor(100, floorMillis, exact),
        daily,
        new PeriodLabel(day),
        new TimeWindow(startMillis, startMillis + DAY_MILLIS));
  }

  @Test
  void anUnknownLineSkipsTheFloorUnlessItsPeriodIsLater() {
    // BEGIN_MILLIS is 2027-01-15T08:00Z.
    long midnight = BEGIN_MILLIS + 16 * 3_600_000;
    assertEquals(101, firstOf("2027-01-15", "UTC", midnight - DAY_MILLIS, BEGIN_MILLIS, true));
    assertEquals(1, firstOf("2027-01-16", "UTC", midnight, BEGIN_MILLIS, true));
    assertEquals(1, firstOf("2027-01-16", "UTC", midnight, midnight - 1, true));
    assertEquals(101, firstOf("2027-01-16", "UTC", midnight, midnight, true));
    assertEquals(
        101,
        firstValueOf(
            new EpochFloor(100, BEGIN_MILLIS, true),
            SequenceRule.DEFAULT,
            PeriodLabel.NONE,
            TimeWindow.EMPTY));
  }

  @Test
  void theOldNodesMayHaveHadDifferentTimeZoneData() {
    long midnight = BEGIN_MILLIS + 15 * 3_600_000;
    long sure = midnight - LineStarts.TABLES_DIFFER_MILLIS_MAX;
    assertEquals(1, firstOf("2027-01-16", "Europe/Berlin", midnight, BEGIN_MILLIS, true));
    assertEquals(1, firstOf("2027-01-16", "Europe/Berlin", midnight, sure - 1, true));
    assertEquals(101, firstOf("2027-01-16", "Europe/Berlin", midnight, sure, true));
  }

  /** Its replicas must keep making the same decisions, whichever version they run. */
  @Test
  void aClusterRestoredByAnEarlierVersionChecksPeriodsAgainstEveryZone() {
    long midnight = BEGIN_MILLIS + 16 * 3_600_000;
    assertEquals(101, firstOf("2027-01-15", "UTC", midnight - DAY_MILLIS, BEGIN_MILLIS, false));
    assertEquals(101, firstOf("2027-01-16", "UTC", midnight, BEGIN_MILLIS, false));
    assertEquals(1, firstOf("2027-01-17", "UTC", midnight + DAY_MILLIS, BEGIN_MILLIS, false));
  }

  private static final NamespaceRule VOUCHERS =
      NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("V{seq:4}", Reset.NONE, "UTC"));

  private static Outcome declareNeverIssued(TestProcess process, String name, NamespaceRule rule) {
    return process.propose(
        new NamespaceCommand.PutNamespace(
            new NamespaceName(name), rule, Precondition.none(), true, false));
  }

  private static NamespaceRecord put(Outcome outcome) {
    return assertInstanceOf(NamespaceOutcome.NamespacePut.class, outcome, outcome::toString)
        .namespace();
  }

  @Test
  void aNewNameBeginsAtItsStartIfDeclaredNeverIssued() {
    restored(1_000_000);
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess next = cluster.start("n1");
    NamespaceRecord late = next.put("vouchers", VOUCHERS.sequence());
    TestCluster.assertRejected(
        RejectionReason.SEQUENCE_EXHAUSTED,
        next.propose(
            TestCommands.reserveRange(late.name(), late.generation(), PeriodLabel.NONE, 1, 10)));
    NamespaceRecord declared = put(declareNeverIssued(next, "vouchers", VOUCHERS));
    assertEquals(late.generation() + 1, declared.generation());
    assertEquals(new IdRange(1, 11, 1), next.reserve(declared, 10));

    NamespaceRecord again = put(declareNeverIssued(next, "vouchers", VOUCHERS));
    assertEquals(
        declared.generation(), again.generation(), "repeating the declaration changes nothing");
    assertEquals(new IdRange(11, 21, 1), next.reserve(again, 10));
  }

  @Test
  void aNameThatIsInTheBackupOrHasIssuedCannotBeDeclaredNeverIssued() {
    n1.put("unused", VOUCHERS.sequence());
    restored(100);
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess next = cluster.start("n1");
    NamespaceRecord used = next.put("used", VOUCHERS.sequence());
    assertEquals(101, next.reserve(used, 5).first());
    for (String name : List.of("unused", "used")) {
      Outcome refused = declareNeverIssued(next, name, VOUCHERS);
      TestCluster.assertRejected(RejectionReason.RULE_FROZEN, refused);
      assertEquals(
          "never_issued",
          assertInstanceOf(Outcome.Rejected.class, refused).faults().getFirst().field());
    }
  }

  @Test
  void aNeverIssuedDeclarationDoesNotSurviveAnotherRestore() {
    restored(100);
    cluster.changeVoters("n1", "n2", "n3");
    put(declareNeverIssued(cluster.start("n1"), "vouchers", VOUCHERS));
    restored(100);
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess third = cluster.start("n1");
    NamespaceRecord kept =
        put(
            third.propose(
                TestCommands.putNamespace(
                    new NamespaceName("vouchers"), VOUCHERS, Precondition.none())));
    assertFalse(kept.pastUse().neverIssued());
    assertEquals(201, third.reserve(kept, 1).first());
  }

  @Test
  void aWindowThatEndsInTheSecondOfTheFloorIsRefusedBecauseOfTheRestore() {
    long second = BEGIN_MILLIS + 20_000;
    RepeatedRestoreTest.put(cluster.store, restored(100), new EpochFloor(100, second - 700, true));
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess next = cluster.start("n1");
    WorkerClass workers = new WorkerClass(10, 1);

    Outcome refused = next.propose(TestCommands.claimWorker(workers, second));

    assertTrue(refused.toString().contains("restored from a backup"), refused::toString);
    next.granted(WindowOutcome.WorkerClaimed.class, TestCommands.claimWorker(workers, second + 1));
  }

  @Test
  void aClusterRestoredByAnEarlierVersionIgnoresANeverIssuedDeclaration() {
    ClusterRecord record = restored(100);
    RepeatedRestoreTest.put(
        cluster.store, record, new EpochFloor(100, record.floor().timeMillis(), false));
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess next = cluster.start("n1");
    NamespaceRecord late = put(declareNeverIssued(next, "vouchers", VOUCHERS));
    assertEquals(101, next.reserve(late, 1).first());
  }

  @Test
  void aSequenceThatIsUnusedInTheBackupIsFrozenBecauseItMayHaveBeenUsedSince() {
    SequenceRule tens =
        SequenceRule.plain(SequenceMode.RANGE, 1, 10, 100_000, new RangeSize(1, 100));
    NamespaceRecord unused = n1.put("unused", tens);
    NamespaceRecord daily =
        n1.put(
            "daily",
            SequenceRule.DEFAULT.withTemplate("{date:yyyyMMdd}-{seq}", Reset.DAILY, "UTC"));
    restored(100);
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess next = cluster.start("n1");
    for (NamespaceRecord namespace : List.of(unused, daily)) {
      TestCluster.assertRejected(
          RejectionReason.RULE_FROZEN,
          next.propose(
              TestCommands.putNamespace(
                  namespace.name(), NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none())));
    }
    assertEquals(1_001, next.reserve(unused, 3).first());
  }

  @Test
  void floorsAccumulateWithoutOverflow() {
    EpochFloor first = new EpochFloor(10, 9, false);
    assertEquals(new EpochFloor(30, 9, true), first.raised(20, 7));
    assertEquals(new EpochFloor(Long.MAX_VALUE, 9, true), first.raised(Long.MAX_VALUE, 7));
    assertEquals(
        SequenceRule.VALUE_MAX + 1,
        firstValueOf(
            new EpochFloor(Long.MAX_VALUE, 0, true),
            SequenceRule.DEFAULT,
            PeriodLabel.NONE,
            TimeWindow.EMPTY));
  }

  @Test
  void aRestoreThatWouldExhaustTheIncarnationsIsRefusedWithTheRemainingCount() {
    cluster.changeNextIncarnation(IncarnationNumber.MAX - 99);
    ClusterRecord backup = cluster.cluster();
    String refusal =
        new Restoration(NEW, 1, 100, new Cutoff(cluster.nowMillis(), 0), null, NamespaceBounds.NONE)
            .refusal(backup);
    assertTrue(String.valueOf(refusal).contains("100 are left"), refusal);
    assertNull(
        new Restoration(NEW, 1, 99, new Cutoff(cluster.nowMillis(), 0), null, NamespaceBounds.NONE)
            .refusal(backup));
  }

  @Test
  void aBackupFromTheFutureIsRefused() {
    ClusterRecord backup = cluster.cluster();
    long now = backup.replicatedTimeMillis();
    assertNotNull(
        new Restoration(NEW, 1, 1, new Cutoff(now - 1_001, 1_000), null, NamespaceBounds.NONE)
            .refusal(backup));
    assertNull(
        new Restoration(NEW, 1, 1, new Cutoff(now - 1_000, 1_000), null, NamespaceBounds.NONE)
            .refusal(backup));
  }

  @Test
  void aBackupOfAClusterWithoutSecretIsRefused() {
    assertNotNull(
        new Restoration(NEW, 1, 1, new Cutoff(1, 1), null, NamespaceBounds.NONE)
            .refusal(ClusterRecord.genesis(TestCluster.ID)));
  }

  private static long firstValueOf(
      EpochFloor floor, SequenceRule rule, PeriodLabel label, TimeWindow period) {
    return rule.skip(rule.start(), LineStarts.skipped(floor, 0, rule, label, period));
  }
}
