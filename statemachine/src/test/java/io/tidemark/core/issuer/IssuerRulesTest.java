package io.tidemark.core.issuer;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Issuers' registrations, leases and limits. */
class IssuerRulesTest {
  private static final long REPORT_MILLIS = 15_000;

  private final TestCluster cluster = new TestCluster();
  private final TestProcess n1 = startMembers();
  private final NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);

  private TestProcess startMembers() {
    cluster.start("n2");
    cluster.start("n3");
    TestProcess unregistered = unregistered("n1");
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    unregistered.propose(TestCommands.registerIncarnation("with-a-secret", secret));
    return cluster.start("n1");
  }

  private TestProcess unregistered(String name) {
    return new TestProcess(cluster, new NodeName(name), IncarnationNumber.NONE);
  }

  private static IssuerCommand.Register registration(String nonce) {
    return new IssuerCommand.Register(nonce, "host:8080", "zone-a", "1.0");
  }

  private TestProcess start(String name, String nonce) {
    IncarnationNumber number =
        unregistered(name).granted(IssuerOutcome.Leased.class, registration(nonce)).incarnation();
    return new TestProcess(cluster, new NodeName(name), number);
  }

  private TestProcess start(String name) {
    return start(name, "process-" + cluster.nextNonce());
  }

  /** Passes time in steps that count in full as served time. */
  private void serve(long millis) {
    for (long left = millis; left > 0; left -= REPORT_MILLIS) {
      cluster.passMillis(Math.min(left, REPORT_MILLIS));
    }
  }

  private Set<IncarnationNumber> listed() {
    return cluster.store.read(IssuerRecord::live).keySet();
  }

  private IssuerRecord record(TestProcess issuer) {
    return cluster
        .find(view -> view.table(IssuerRecord.TABLE).get(issuer.incarnation()))
        .orElseThrow();
  }

  private long leftMillis(TestProcess issuer) {
    return cluster.store.read(record(issuer)::leaseLeftMillis);
  }

  private boolean mayConfirm(TestProcess issuer) {
    return cluster.store.read(record(issuer)::mayConfirm);
  }

  private long rows(TableId<?, ?> table) {
    return cluster.store.read(view -> view.table(table).rows());
  }

  private Command reservation() {
    return TestProcess.reserveCommand(orders, 1, 10);
  }

  private Command extension(TestProcess owner) {
    return TestCommands.extendWindow(
        new WindowOwner.TimeLine(owner.incarnation()), 0, cluster.nowMillis() + 30_000);
  }

  private WindowOutcome.WorkerClaimed claim(TestProcess process) {
    return process.granted(
        WindowOutcome.WorkerClaimed.class,
        TestCommands.claimWorker(WorkerClass.DEFAULT, cluster.nowMillis() + 30_000));
  }

  private void assertRefused(RejectionReason reason, TestProcess process, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> process.propose(command));
  }

  @Test
  void aRepeatedRegistrationKeepsItsIncarnationAndRenewsItsLease() {
    TestProcess issuer = start("i", "p");
    serve(60_000);
    long next = cluster.cluster().nextIncarnation();
    assertEquals(issuer, start("i", "p"));
    assertEquals(next, cluster.cluster().nextIncarnation());
    assertEquals(IssuerRecord.LEASE_MILLIS, leftMillis(issuer));
  }

  @Test
  void processesOfOneNameDoNotFenceEachOther() {
    TestProcess first = start("i");
    TestProcess second = start("i");
    assertNotEquals(first.incarnation(), second.incarnation());
    assertEquals(second.reserve(orders, 10).end(), first.reserve(orders, 10).first());
  }

  @Test
  void aRegistrationThatArrivesAfterTheLeaseHasEndedGetsANewIncarnation() {
    TestProcess issuer = start("i", "p");
    issuer.granted(IssuerOutcome.Left.class, new IssuerCommand.Leave());
    assertNotEquals(issuer.incarnation(), start("i", "p").incarnation());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, reservation());
  }

  @Test
  void malformedRegistrationsAreRejected() {
    String longText = "x".repeat(301);
    for (Command command :
        List.of(
            registration(""),
            registration("x".repeat(65)),
            new IssuerCommand.Register("p", longText, "", ""),
            new IssuerCommand.Register("p", "", longText, ""),
            new IssuerCommand.Register("p", "", "", longText))) {
      assertRefused(RejectionReason.BAD_COMMAND, unregistered("i"), command);
    }
  }

  @Test
  void issuersNeedTheirFeatureLevelAndAnIncarnationNumber() {
    cluster.changeNextIncarnation(IncarnationNumber.MAX + 1);
    assertRefused(RejectionReason.INCARNATIONS_EXHAUSTED, unregistered("i"), registration("p"));
    cluster.changeFeatureLevel(FeatureLevel.ISSUERS - 1);
    assertRefused(RejectionReason.UNKNOWN_FEATURE, unregistered("i"), registration("p"));
  }

  @Test
  void anIssuerCannotHaveAMembersName() {
    assertRefused(RejectionReason.NOT_A_MEMBER, unregistered("n1"), registration("p"));
    assertRefused(RejectionReason.NOT_A_MEMBER, n1, new IssuerCommand.Leave());
    assertEquals(10, n1.reserve(orders, 10).count());
  }

  @Test
  void aMemberThatIsAddedUnderAnIssuersNameFencesIt() {
    TestProcess issuer = start("n4");
    cluster.changeVoters("n1", "n2", "n3", "n4");
    assertRefused(RejectionReason.SUPERSEDED_INCARNATION, issuer, reservation());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, new IssuerCommand.Renew());
    assertFalse(cluster.cluster().clockMillis().containsKey(issuer.node()));

    // So many starts delete the issuer's incarnation as an old one of the member.
    IntStream.range(0, 70).forEach(_ -> cluster.start("n4"));
    TestProcess member = cluster.start("n4");
    assertEquals(Set.of(issuer.incarnation()), listed(), "it may still issue what it holds");
    serve(IssuerRecord.LEASE_MILLIS);
    assertEquals(0, rows(IssuerRecord.TABLE));
    member.granted(WindowOutcome.WindowExtended.class, extension(member));
  }

  @Test
  void aRemovedMemberGainsNothingFromAnIssuerOfItsName() {
    TestProcess removed = cluster.start("n3");
    cluster.changeVoters("n1", "n2");
    start("n3");
    assertRefused(RejectionReason.NOT_A_MEMBER, removed, reservation());
  }

  @Test
  void anIssuerCannotChangeRulesOrActAsAMember() {
    TestProcess issuer = start("i");
    for (Command command :
        List.of(
            TestCommands.putNamespace(orders.name(), orders.rule(), Precondition.none()),
            new NamespaceCommand.DeleteNamespace(orders.name(), Precondition.none()),
            TestCommands.raiseHighWaterMark(orders.name(), PeriodLabel.NONE, 1_000),
            TestCommands.createCounter(new NamespaceName("visits"), 1),
            TestCommands.increment(orders.name(), orders.generation(), 1, LineCommand.Route.LEADER),
            new LeaseCommand.Acquire(orders.name(), "holder", 10_000),
            new LimitCommand.SetLimits(1_000, 1_000, 1_000),
            TestCommands.registerIncarnation("p"),
            new IncarnationCommand.ReportClock(),
            new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST))) {
      assertRefused(RejectionReason.NOT_ALLOWED, issuer, command);
    }
  }

  @Test
  void anIssuerMayIncrementDirectly() {
    Command increment =
        TestCommands.increment(orders.name(), orders.generation(), 1, LineCommand.Route.DIRECT);
    assertEquals(1, start("i").granted(LineOutcome.RangeReserved.class, increment).range().first());
  }

  @Test
  void anIssuerCannotActForACaller() {
    TestProcess issuer = start("i");
    Envelope envelope =
        new Envelope(
            issuer.node(),
            issuer.incarnation(),
            cluster.nowMillis(),
            1,
            TenantId.DEFAULT,
            "key:any",
            "",
            1,
            reservation());
    assertRejected(RejectionReason.NOT_ALLOWED, cluster.apply(envelope).outcome());
  }

  @Test
  void anIssuerCannotUseAnotherProcessesIncarnation() {
    TestProcess issuer = start("i");
    for (TestProcess other : List.of(n1, start("j"))) {
      TestProcess posing = new TestProcess(cluster, issuer.node(), other.incarnation());
      assertRefused(RejectionReason.NOT_A_MEMBER, posing, reservation());
      assertRefused(RejectionReason.NOT_A_MEMBER, posing, new IssuerCommand.Leave());
      assertRefused(RejectionReason.NOT_OWNER, issuer, extension(other));
    }
  }

  @Test
  void neitherAnIssuersClockNorThoseInItsEntryCount() {
    TestProcess issuer = start("i");
    ClusterRecord before = cluster.cluster();
    long ahead = cluster.nowMillis() + 3_600_000;
    Envelope envelope =
        cluster.envelope(issuer.node(), issuer.incarnation(), ahead, 1, reservation());
    SortedMap<NodeName, Long> clocks = new TreeMap<>();
    before.voters().forEach(voter -> clocks.put(voter, ahead));
    List<Reply> replies =
        cluster.store.write(tables ->
            ReplicatedState.apply(
                tables, cluster.nextPosition(), new Entry(List.of(envelope), clocks)));
    assertInstanceOf(LineOutcome.RangeReserved.class, replies.getFirst().outcome());
    issuer.proposeAt(ahead, new IssuerCommand.Renew());
    assertEquals(before.replicatedTimeMillis(), cluster.cluster().replicatedTimeMillis());
    assertEquals(before.clockMillis(), cluster.cluster().clockMillis());
    assertEquals(IssuerRecord.LEASE_MILLIS, leftMillis(issuer));
  }

  @Test
  void anExpiredLeaseLeavesNoRowAndCannotBeRenewed() {
    long incarnations = rows(IncarnationRecord.TABLE);
    TestProcess issuer = start("i");
    serve(IssuerRecord.LEASE_MILLIS - 1);
    issuer.reserve(orders, 1);
    serve(1);
    assertEquals(0, rows(IssuerRecord.TABLE));
    assertEquals(incarnations, rows(IncarnationRecord.TABLE));
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, new IssuerCommand.Renew());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, extension(issuer));
  }

  @Test
  void anExpiredLeaseCountsForNothingBeforeItIsPruned() {
    TestProcess n2 = cluster.start("n2");
    TestProcess issuer = start("i");
    serve(IssuerRecord.LEASE_MILLIS - 1);
    n1.proposeAt(cluster.nowMillis() + 1, reservation());
    n2.proposeAt(cluster.nowMillis() + 1, reservation());
    assertEquals(0, leftMillis(issuer));
    assertEquals(Set.of(), listed());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, new IssuerCommand.Renew());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, reservation());
  }

  @Test
  void aDayWithoutAQuorumCostsALeaseOneMinute() {
    TestProcess issuer = start("i");
    cluster.passMillis(86_400_000);
    assertEquals(IssuerRecord.LEASE_MILLIS - 60_000, leftMillis(issuer));
    issuer.granted(IssuerOutcome.Leased.class, new IssuerCommand.Renew());
    assertEquals(IssuerRecord.LEASE_MILLIS, leftMillis(issuer));
  }

  @Test
  void theLastConfirmationEndsBeforeTheLeaseEvenIfASlowClockMakesTimeCatchUpInTwoSteps() {
    TestProcess n2 = cluster.start("n2");
    TestProcess issuer = start("i");
    long confirmableMillis = 0;
    for (; mayConfirm(issuer); serve(1_000)) {
      confirmableMillis += 1_000;
    }
    issuer.granted(IssuerOutcome.Leased.class, new IssuerCommand.Renew());
    serve(confirmableMillis - 1_000);
    assertTrue(mayConfirm(issuer));

    // The quorum returns after an hour. The issuer is confirmed before any clock is reported.
    n1.proposeAt(cluster.nowMillis() + 3_600_000, new IncarnationCommand.ReportClock());
    n2.proposeAt(cluster.nowMillis() + 1_800_000, new IncarnationCommand.ReportClock());
    cluster.passMillis(3_600_000);
    serve(IssuerRecord.HOLD_MILLIS_MAX - 1);
    assertEquals(Set.of(issuer.incarnation()), listed());
  }

  @Test
  void aRestoreEndsAllLeases() {
    TestProcess issuer = start("i", "p");
    cluster.corrupt(
        new Restoration(
                "00000000-0000-4000-8000-000000000001",
                1_000,
                1_000,
                new Cutoff(cluster.nowMillis(), 1_000),
                null,
                NamespaceBounds.NONE)
            ::applyTo);
    cluster.changeVoters("n1", "n2", "n3");
    assertEquals(Set.of(), listed());
    assertFalse(mayConfirm(issuer));
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, new IssuerCommand.Renew());
    assertRefused(RejectionReason.NOT_A_MEMBER, issuer, reservation());
    assertTrue(start("i", "p").incarnation().value() > issuer.incarnation().value() + 1_000);
    assertEquals(1, rows(IssuerRecord.TABLE));
  }

  @Test
  void afterABurstIssuersRegisterAtTheSteadyRate() {
    TestProcess first = start("i", "first");
    IntStream.range(1, RegistrationPace.BURST).forEach(_ -> start("i"));
    assertRefused(RejectionReason.LIMIT_REACHED, unregistered("i"), registration("late"));
    assertEquals(first, start("i", "first"), "a retry is not counted");
    serve(RegistrationPace.INTERVAL_MILLIS);
    start("i", "late");
    assertRefused(RejectionReason.LIMIT_REACHED, unregistered("i"), registration("later"));
  }

  @Test
  void theNumberOfLeasesIsLimited() {
    List<TestProcess> issuers = new ArrayList<>();
    while (issuers.size() < IssuerRecord.TABLE.userRowsMax()) {
      issuers.add(start("i"));
      if (issuers.size() % 250 == 0) {
        serve(60_000);
        issuers.forEach(issuer -> issuer.propose(new IssuerCommand.Renew()));
      }
    }
    assertRefused(RejectionReason.LIMIT_REACHED, unregistered("i"), registration("p"));
    issuers.getFirst().granted(IssuerOutcome.Left.class, new IssuerCommand.Leave());
    start("i", "p");
  }

  @Test
  void aKilledIssuersWorkerNumberIsReusedOnlyAfterItsWindow() {
    WindowOutcome.WorkerClaimed killed = claim(start("i"));
    assertNotEquals(killed.worker(), claim(start("i")).worker());
    serve(30_000);
    WindowOutcome.WorkerClaimed next = claim(start("j"));
    assertEquals(killed.worker(), next.worker());
    assertTrue(next.window().startMillis() >= killed.window().endMillis());
  }

  @Test
  void aThousandStartsLeaveNoMoreStateThanAHundred() {
    assertNoMoreStateThanAfterAHundred(1_000);
  }

  @Test
  @Tag("slow")
  void tenThousandStartsLeaveNoMoreStateThanAHundred() {
    assertNoMoreStateThanAfterAHundred(10_000);
  }

  private void assertNoMoreStateThanAfterAHundred(int starts) {
    startAndKill(100);
    Map<String, Size> hundred = sizes();
    long minute = cluster.nowMillis() / 60_000;
    startAndKill(starts - 100);
    long minutes = cluster.nowMillis() / 60_000 - minute;
    sizes()
        .forEach((table, size) -> {
          Size before = Objects.requireNonNull(hundred.get(table));
          if (table.equals(EventRecord.TABLE.name())) {
            // The audit log has one event per minute with reservations, from any node.
            assertTrue(size.rows() - before.rows() <= minutes, size::toString);
          } else {
            assertEquals(before.rows(), size.rows(), table);
            // Larger values and incarnation numbers take a few more bytes in each row.
            assertTrue(size.bytes() <= before.bytes() + 8 * size.rows(), table + " has " + size);
          }
        });
  }

  /** Starts issuers under new names, 20 a minute. Half of them leave, and the others are killed. */
  private void startAndKill(int count) {
    for (int i = 1; i <= count; i++) {
      TestProcess issuer = start("issuer-%08d".formatted(cluster.nextNonce()));
      IntStream.range(0, 3).forEach(_ -> issuer.reserve(orders, 10));
      issuer.granted(WindowOutcome.WindowExtended.class, extension(issuer));
      claim(issuer);
      if (i % 2 == 0) {
        issuer.granted(IssuerOutcome.Left.class, new IssuerCommand.Leave());
      }
      if (i % 20 == 0) {
        cluster.passMillis(60_000);
      }
    }
    serve(IssuerRecord.LEASE_MILLIS);
  }

  private record Size(long rows, long bytes) {}

  private Map<String, Size> sizes() {
    Map<String, Size> sizes = new TreeMap<>();
    Schema.CURRENT.tables().forEach(table -> sizes.put(table.id().name(), sizeOf(table)));
    return sizes;
  }

  private <K extends Comparable<? super K>, V> Size sizeOf(TableEncoding<K, V> table) {
    return cluster.store.read(view -> {
      List<Integer> lengths = new ArrayList<>();
      view.table(table.id())
          .scanAll(
              (key, row) -> lengths.add(table.encodeKey(key).length + table.encode(row).length));
      return new Size(lengths.size(), lengths.stream().mapToLong(Integer::longValue).sum());
    });
  }
}
