package io.tidemark.core.compensation;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationCommand.BeginCall;
import io.tidemark.core.compensation.CompensationCommand.DeleteDestination;
import io.tidemark.core.compensation.CompensationCommand.Dismiss;
import io.tidemark.core.compensation.CompensationCommand.EndCall;
import io.tidemark.core.compensation.CompensationCommand.PutDestination;
import io.tidemark.core.compensation.CompensationCommand.Retry;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.RepeatedRestoreTest;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("Changes the default locale")
final class CompensationRulesTest {

  private static final long MINUTE = 60_000;
  private static final AccessKeyId ROOT = new AccessKeyId("1000000000000000");
  private static final NamespaceName SHOP = new NamespaceName("shop");
  private static final WebhookSecret SECRET = WebhookSecret.of(new byte[24]);
  private static final Compensation REFUND = call("refund");
  private static final Compensation RESTOCK = call("restock");

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");

  CompensationRulesTest() {
    n1.put("invoices", SequenceRule.DEFAULT);
    by(Principal.ofDisk("n1"), new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s")));
    allow("https://shop.example/undo");
  }

  private static Compensation call(String what) {
    return new Compensation("https://shop.example/undo/" + what, "{\"order\":8812}");
  }

  private Outcome by(Principal principal, Command command) {
    Envelope own = n1.envelope(cluster.nextNonce(), command);
    return cluster
        .apply(
            new Envelope(
                own.proposer(),
                own.incarnation(),
                own.clockMillis(),
                own.nonce(),
                own.tenant(),
                principal.text(),
                "r-1",
                own.featureLevel(),
                command))
        .outcome();
  }

  private DestinationRecord allow(String url) {
    return allow(SHOP.value(), url, SECRET);
  }

  private DestinationRecord allow(String name, String url, WebhookSecret secret) {
    Outcome outcome =
        by(Principal.of(ROOT), new PutDestination(new NamespaceName(name), url, secret, false));
    return assertInstanceOf(CompensationOutcome.DestinationPut.class, outcome, outcome::toString)
        .destination();
  }

  private static Command reserve(String id, Compensation... calls) {
    return new TransactionCommand.Reserve(
        id,
        List.of(
            new TransactionCommand.Wanted(
                new NamespaceName("invoices"),
                1,
                false,
                new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY))),
        "",
        15 * MINUTE,
        List.of(calls));
  }

  /** Opens a transaction with the given call settings for its compensations. */
  private String open(String id, Compensation... calls) {
    return n1.granted(TransactionOutcome.TransactionStored.class, reserve(id, calls))
        .transaction()
        .saga();
  }

  private void voidTransaction(String id) {
    n1.granted(TransactionOutcome.TransactionStored.class, TestCommands.voidTransaction(id, "no"));
  }

  private CompensationRecord storedAfter(TestProcess node, Command command) {
    return node.granted(CompensationOutcome.CompensationStored.class, command).compensation();
  }

  /** The steps that are next to be called. */
  private List<Integer> due() {
    return cluster.store.read(view -> {
      List<Integer> steps = new ArrayList<>();
      view.table(CompensationTurn.TABLE)
          .scanAll((turn, row) ->
              turn.dueMillis() <= cluster.nowMillis() && steps.add(turn.compensation().step()));
      return steps;
    });
  }

  private long dead() {
    return cluster.find(view -> view.table(CompensationRecord.DEAD).rows()).orElseThrow();
  }

  @Test
  void stepsAreCompensatedOneAtATimeInReverseOrder() {
    String saga = open("a", REFUND);
    CompensationOutcome.CompensationStored added =
        n1.granted(
            CompensationOutcome.CompensationStored.class,
            TestCommands.registerCompensation("a", RESTOCK));
    assertEquals(new CompensationKey(TenantId.DEFAULT, saga, 2), added.key());
    assertTrue(
        n2.granted(
                CompensationOutcome.CompensationStored.class,
                TestCommands.registerCompensation("a", RESTOCK))
            .replayed(),
        "a retry has the same result");
    assertEquals(List.of(), due());
    voidTransaction("a");
    assertEquals(List.of(2), due());
    assertRejected(RejectionReason.STALE_GENERATION, n1.propose(new BeginCall(saga, 1, 1)));
    assertEquals(RESTOCK, storedAfter(n1, new BeginCall(saga, 2, 1)).call());
    assertRejected(RejectionReason.STALE_GENERATION, n2.propose(new BeginCall(saga, 2, 1)));
    assertEquals(List.of(), due(), "no other call starts before the response");
    assertEquals(
        CompensationState.DONE, storedAfter(n1, TestCommands.endCall(saga, 2, 1, 204, "")).state());
    assertEquals(List.of(1), due());
    storedAfter(n1, new BeginCall(saga, 1, 1));
    storedAfter(n1, TestCommands.endCall(saga, 1, 1, 200, ""));
    assertEquals(List.of(), due());
  }

  @Test
  void aCommitDeletesTheCompensations() {
    String saga = open("a", REFUND);
    Command commit =
        new TransactionCommand.Commit(
            "a", List.of(new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY)));
    n1.granted(TransactionOutcome.TransactionStored.class, commit);
    n1.granted(
        TransactionOutcome.TransactionStored.class,
        TestCommands.cancelTransaction("a", "sent back"));
    assertEquals(List.of(), due());
    assertRejected(RejectionReason.COMPENSATION_NOT_FOUND, n1.propose(new BeginCall(saga, 1, 1)));
    assertRejected(
        RejectionReason.TRANSACTION_ENDED,
        n1.propose(TestCommands.registerCompensation("a", RESTOCK)));
    assertTrue(
        n1.granted(TransactionOutcome.TransactionStored.class, reserve("a", REFUND)).replayed(),
        "the request can still be retried");
  }

  @Test
  void anExpiredTransactionIsCompensatedBeforeItIsReopened() {
    String saga = open("a", REFUND);
    for (int minute = 0; minute < 15; minute++) {
      cluster.passMillis(MINUTE);
    }
    assertEquals(List.of(1), due());
    assertRejected(RejectionReason.TRANSACTION_ENDED, n1.propose(reserve("a", REFUND)));
    storedAfter(n1, new BeginCall(saga, 1, 1));
    storedAfter(n1, TestCommands.endCall(saga, 1, 1, 200, ""));
    assertNotEquals(
        saga,
        open("a", REFUND),
        "receivers must be able to distinguish it from the previous attempt");
  }

  @Test
  void aCallWithALostResponseIsRetriedAndALateResponseIsAccepted() {
    String saga = open("a", REFUND, RESTOCK);
    voidTransaction("a");
    storedAfter(n1, new BeginCall(saga, 2, 1));
    cluster.passMillis(CompensationRecord.RESPONSE_MILLIS_MAX);
    storedAfter(n2, new BeginCall(saga, 2, 2));
    assertEquals(
        CompensationState.PENDING,
        storedAfter(n1, TestCommands.endCall(saga, 2, 1, 500, "late")).state());
    assertEquals(
        CompensationState.DONE, storedAfter(n1, TestCommands.endCall(saga, 2, 1, 200, "")).state());
    assertEquals(List.of(), due(), "the second call may still be in flight");
    cluster.passMillis(CompensationRecord.RESPONSE_MILLIS_MAX);
    assertEquals(List.of(1), due());
  }

  @Test
  void aNewLeaderWithAFastClockWaitsForThePreviousLeadersCallToTimeOut() {
    String saga = open("a", REFUND);
    voidTransaction("a");
    storedAfter(n1, new BeginCall(saga, 1, 1));
    assertRejected(RejectionReason.STALE_GENERATION, beginAhead(saga));
    cluster.passMillis(MINUTE - 1);
    assertRejected(RejectionReason.STALE_GENERATION, beginAhead(saga));
    cluster.passMillis(1);
    assertInstanceOf(CompensationOutcome.CompensationStored.class, beginAhead(saga));
  }

  /** The clock is ahead by the largest amount that is accepted. */
  private Outcome beginAhead(String saga) {
    Envelope own = n2.envelope(cluster.nextNonce(), new BeginCall(saga, 1, 2));
    return cluster
        .apply(
            new Envelope(
                own.proposer(),
                own.incarnation(),
                own.clockMillis() + 60 * MINUTE,
                own.nonce(),
                own.tenant(),
                own.principal(),
                own.requestId(),
                own.featureLevel(),
                own.command()))
        .outcome();
  }

  @Test
  void aStepThatFailsTooOftenBlocksTheOthersUntilAnOperatorDecides() {
    String saga = open("a", REFUND, RESTOCK);
    voidTransaction("a");
    long lastPause = 0;
    for (int attempt = 1; attempt <= CompensationRecord.ATTEMPTS_MAX; attempt++) {
      storedAfter(n1, new BeginCall(saga, 2, attempt));
      CompensationRecord failed = storedAfter(n1, TestCommands.endCall(saga, 2, attempt, 503, ""));
      if (failed.state() == CompensationState.PENDING) {
        long pause = failed.schedule().dueMillis() - cluster.nowMillis();
        assertTrue(attempt > 12 || pause > lastPause, "pauses grow");
        lastPause = pause;
        cluster.passMillis(pause);
      }
    }
    assertEquals(1, dead());
    assertEquals(List.of(), due());
    assertEquals(CompensationState.PENDING, storedAfter(n1, new Retry(saga, 2)).state());
    assertEquals(0, dead());
    assertEquals(List.of(2), due());
    storedAfter(n1, new BeginCall(saga, 2, CompensationRecord.ATTEMPTS_MAX + 1));
    assertEquals(
        CompensationState.PENDING,
        storedAfter(n1, TestCommands.endCall(saga, 2, CompensationRecord.ATTEMPTS_MAX + 1, 302, ""))
            .state());
    assertEquals(
        CompensationState.DISMISSED, storedAfter(n1, new Dismiss(saga, 2, "done by hand")).state());
    assertEquals(List.of(1), due());
    assertRejected(RejectionReason.COMPENSATION_CONFLICT, n1.propose(new Retry(saga, 2)));
  }

  @Test
  void aCompensationCannotBeDismissedWhileItsTransactionIsOpen() {
    String saga = open("a", REFUND, RESTOCK);
    assertRejected(RejectionReason.COMPENSATION_CONFLICT, n1.propose(new Dismiss(saga, 1, "")));
    voidTransaction("a");
    storedAfter(n1, new Dismiss(saga, 1, ""));
    storedAfter(n1, new BeginCall(saga, 2, 1));
    storedAfter(n1, TestCommands.endCall(saga, 2, 1, 200, ""));
    assertEquals(List.of(), due());
  }

  @Test
  void callsGoOnlyToDestinationsThatARootKeyAllowed() {
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        n1.propose(new PutDestination(SHOP, "https://elsewhere.example", SECRET, false)));
    Compensation elsewhere = new Compensation("https://shop.example/undone", "");
    cluster.assertRejectedWithoutTrace(
        RejectionReason.DESTINATION_NOT_ALLOWED, () -> n1.propose(reserve("a", elsewhere)));
  }

  @Test
  void aTemporarilyDeletedDestinationCountsAsAnOrdinaryFailure() {
    String saga = open("a", REFUND);
    voidTransaction("a");
    by(Principal.of(ROOT), new DeleteDestination(SHOP));
    storedAfter(n1, new BeginCall(saga, 1, 1));
    CompensationRecord failed =
        storedAfter(n1, TestCommands.endCall(saga, 1, 1, 0, "no destination"));
    assertEquals(CompensationState.PENDING, failed.state());
    assertTrue(failed.schedule().dueMillis() > cluster.nowMillis());
  }

  @Test
  void aCallIsSignedForTheMostSpecificDestination() {
    WebhookSecret own = WebhookSecret.of(new byte[32]);
    for (String name : List.of("a", "z")) {
      allow(name, "https://pay.example", SECRET);
    }
    allow("payments", "https://pay.example/undo", own);
    assertEquals(own, secretOf("https://pay.example/undo/1"));
    assertEquals(SECRET, secretOf("https://pay.example/undone"));
  }

  private WebhookSecret secretOf(String url) {
    return cluster
        .store
        .read(view -> DestinationRecord.allowing(view, TenantId.DEFAULT, url))
        .orElseThrow()
        .secret();
  }

  @Test
  void aCompensationIdDoesNotDependOnTheDefaultLocale() {
    CompensationKey key = new CompensationKey(TenantId.DEFAULT, "0".repeat(24), 12);
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("th-TH-u-nu-thai"));
      assertEquals(Optional.of(key), CompensationKey.parse(TenantId.DEFAULT, key.id()));
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void bothSecretsSignForADayAfterARotation() {
    DestinationRecord kept = allow("https://shop.example/");
    WebhookSecret next = WebhookSecret.of(new byte[32]);
    Command renewal = new PutDestination(SHOP, kept.url(), next, true);
    by(Principal.of(ROOT), renewal);
    DestinationRecord renewed =
        assertInstanceOf(CompensationOutcome.DestinationPut.class, by(Principal.of(ROOT), renewal))
            .destination();
    assertEquals(List.of(next, SECRET), renewed.secretsAt(cluster.nowMillis()));
    assertEquals(
        List.of(next), renewed.secretsAt(cluster.nowMillis() + DestinationRecord.OVERLAP_MILLIS));
  }

  @Test
  @Tag("slow")
  void aTransactionIsRetainedUntilItsStepsAreCompensated() {
    String saga = open("a", REFUND);
    voidTransaction("a");
    long retention = TransactionRecord.KEPT_MILLIS_MAX + TransactionRecord.KEPT_MILLIS;
    cluster.serveMoreThan(retention);
    assertEquals(List.of(1), due());
    storedAfter(n1, new Dismiss(saga, 1, "the transaction has been deleted"));
    cluster.serveMoreThan(2 * retention);
    for (TableId<?, ?> table :
        List.of(TransactionRecord.TABLE, CompensationRecord.TABLE, CompensationTurn.TABLE)) {
      assertEquals(0L, cluster.find(view -> view.table(table).rows()).orElseThrow(), table::name);
    }
  }

  @Test
  void noCompensationIsCalledAfterARestoreUntilAnOperatorDecides() {
    cluster.apply(
        cluster.envelope(
            new NodeName("n3"),
            IncarnationNumber.NONE,
            cluster.nowMillis(),
            cluster.nextNonce(),
            TestCommands.registerIncarnation(
                "with-a-secret", ClusterSecret.of(new byte[ClusterSecret.BYTES]))));
    open("over", REFUND, RESTOCK);
    for (int minute = 0; minute < 14; minute++) {
      cluster.passMillis(MINUTE);
    }
    String saga = open("open", REFUND);
    String undone = open("undone", REFUND, RESTOCK);
    voidTransaction("undone");
    storedAfter(n1, new BeginCall(undone, 2, 1));
    // Its deadline has passed, but no command has expired it yet.
    cluster.corrupt(tables -> {
      ClusterRecord now = tables.cluster();
      tables.putCluster(
          new ClusterRecord(
              now.clusterId(),
              now.epoch(),
              now.featureLevel(),
              now.applied(),
              now.replicatedTimeMillis() + MINUTE,
              now.nextIncarnation(),
              now.nextNamespaceNumber(),
              now.rows(),
              now.rowsMax(),
              now.members(),
              now.clockMillis(),
              now.current(),
              now.secret(),
              now.lineage(),
              now.floor()));
      new Restoration(
              RepeatedRestoreTest.NEW,
              100,
              10,
              new Cutoff(cluster.nowMillis() + MINUTE, 1_000),
              new RootKey(ROOT, SecretHash.of("s")),
              NamespaceBounds.NONE)
          .applyTo(tables);
    });
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess after = cluster.start("n1");
    cluster.start("n2");
    cluster.start("n3");
    cluster.passMillis(CompensationRecord.RESPONSE_MILLIS_MAX);
    assertEquals(List.of(), due());
    assertEquals(2, dead());
    storedAfter(after, new Dismiss(undone, 2, "was dismissed after the backup"));
    assertEquals(REFUND, storedAfter(after, new BeginCall(undone, 1, 1)).call());
    after.granted(
        TransactionOutcome.TransactionStored.class, TestCommands.voidTransaction("open", ""));
    assertEquals(REFUND, storedAfter(after, new BeginCall(saga, 1, 1)).call());
  }

  @Test
  void anAmbiguousAddressIsRejected() {
    CallAddress shop = CallAddress.parse("https://Shop.example:443/undo").orElseThrow();
    assertTrue(shop.covers(CallAddress.parse("https://shop.example/undo?order=1").orElseThrow()));
    assertTrue(shop.covers(CallAddress.parse("https://shop.example/undo/1").orElseThrow()));
    assertFalse(shop.covers(CallAddress.parse("https://shop.example/undone").orElseThrow()));
    assertFalse(shop.covers(CallAddress.parse("http://shop.example:443/undo").orElseThrow()));
    for (String text :
        List.of(
            "https://shop.example/undo/../admin",
            "https://shop.example/undo/%2e%2e/admin",
            "https://shop.example/undo/..%2fadmin",
            "https://shop.example/undo//admin",
            "https://shop.example/undo/.",
            "https://shop.example/undo%",
            "https://shop.example@elsewhere.example/undo",
            "https://shop.example\\@elsewhere.example/undo",
            "https://shop.example/undo#x",
            "https://shop.example./undo",
            "https://shop.example:0/undo",
            "https:/shop.example/undo",
            "file:///etc/passwd",
            "https://shop.example/un do")) {
      assertTrue(CallAddress.parse(text).isEmpty(), text);
    }
  }

  /** Returns the backoff after the first failure of a new compensation. */
  private long firstPause(String id, long retryAfterMillis) {
    String saga = open(id, REFUND);
    voidTransaction(id);
    storedAfter(n1, new BeginCall(saga, 1, 1));
    CompensationRecord failed = storedAfter(n1, new EndCall(saga, 1, 1, 429, "", retryAfterMillis));
    return failed.schedule().dueMillis() - failed.changedMillis();
  }

  private void assertPausesSpreadOver(long retryAfterMillis, long from, long to) {
    LongSummaryStatistics pauses =
        IntStream.range(0, 40)
            .mapToLong(i -> firstPause("t" + retryAfterMillis + "-" + i, retryAfterMillis))
            .summaryStatistics();
    assertTrue(pauses.getMin() >= from && pauses.getMax() < to, pauses::toString);
    assertTrue(pauses.getMax() - pauses.getMin() > (to - from) / 2, pauses::toString);
  }

  @Test
  void retryAfterExtendsTheBackoffUpToAnHourAndEveryBackoffHasJitter() {
    assertPausesSpreadOver(0, 1_000, 2_000);
    assertPausesSpreadOver(1, 1_000, 2_000);
    assertPausesSpreadOver(2 * MINUTE, 2 * MINUTE, 150_000);
    assertPausesSpreadOver(Long.MAX_VALUE, 60 * MINUTE, 75 * MINUTE);
  }

  @Test
  void atLevelFiveTheBackoffIsUnchangedAndRetryAfterIsRejected() {
    cluster.changeFeatureLevel(FeatureLevel.COMPENSATION_BACKOFF - 1);
    String saga = open("a", REFUND);
    voidTransaction("a");
    storedAfter(n1, new BeginCall(saga, 1, 1));
    assertInstanceOf(Outcome.Rejected.class, n1.propose(new EndCall(saga, 1, 1, 429, "", MINUTE)));
    CompensationRecord failed = storedAfter(n1, TestCommands.endCall(saga, 1, 1, 429, ""));
    assertEquals(
        1_000 + Math.floorMod(("cp_" + saga + "_11").hashCode(), 250),
        failed.schedule().dueMillis() - failed.changedMillis());
  }
}
