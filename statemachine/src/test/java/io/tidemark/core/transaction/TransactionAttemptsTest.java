package io.tidemark.core.transaction;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.TransactionCommand.Commit;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.VoidTransaction;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionOutcome.TransactionStored;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Requests that arrive too late for their attempt, and voids that arrive before the opening. */
final class TransactionAttemptsTest {

  private static final Place PLACE = new Place(PeriodLabel.NONE, TimeWindow.EMPTY);
  private static final long TTL = 30_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess node = cluster.start("n1");

  TransactionAttemptsTest() {
    node.put("invoices", SequenceRule.DEFAULT);
    node.put("parcels", SequenceRule.DEFAULT);
  }

  private static Command open(String... namespaces) {
    List<Wanted> wanted =
        Stream.of(namespaces).map(n -> new Wanted(new NamespaceName(n), 1, true, PLACE)).toList();
    return TestCommands.openTransaction("a", wanted, "", TTL);
  }

  private static Command openWithoutItems(String... patterns) {
    IssueScope scope = scope(patterns);
    return new TransactionCommand.Reserve("a", List.of(), "", TTL, List.of(), scope, scope);
  }

  private static IssueScope scope(String... patterns) {
    return new IssueScope(Stream.of(patterns).map(NamePattern::new).toList());
  }

  private static Command voidIn(String... patterns) {
    return new VoidTransaction("a", "", TransactionAttempts.NONE, scope(patterns), false);
  }

  private static List<Command> commandsOf(long attempt) {
    return List.of(
        new Commit("a", List.of(PLACE), attempt),
        new VoidTransaction("a", "", attempt, IssueScope.ALL, false),
        new CompensationCommand.Register(
            "a", new Compensation("https://a.example", ""), attempt, List.of()));
  }

  private TransactionRecord granted(Command command) {
    return node.granted(TransactionStored.class, command).transaction();
  }

  private Outcome by(String principal, Command command) {
    return cluster.apply(node.envelope(cluster.nextNonce(), command).by(principal)).outcome();
  }

  private void assertStale(long attempt) {
    for (Command command : commandsOf(attempt)) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.TRANSACTION_ENDED, () -> node.propose(command));
    }
  }

  @Test
  void aStaleAttemptIsRefusedWhileTheNextIsOpenAndAfterItIsCommitted() {
    long first = granted(open("invoices")).attempt();
    cluster.passMillis(1);
    assertEquals(first, granted(open("invoices")).attempt());
    cluster.passMillis(TTL);
    long second = granted(open("invoices")).attempt();
    assertNotEquals(first, second);
    assertStale(first);

    Command commit = new Commit("a", List.of(PLACE), second);
    assertEquals(second, granted(commit).attempt());
    assertTrue(node.granted(TransactionStored.class, commit).replayed());
    assertStale(first);
  }

  @Test
  void aReopenedTransactionNeedsItsAttemptAlsoAfterItHasEnded() {
    granted(open("invoices"));
    cluster.passMillis(TTL);
    long second = granted(open("invoices")).attempt();
    assertStale(TransactionAttempts.NONE);
    assertEquals(second, granted(open("invoices")).attempt());
    assertStale(TransactionAttempts.NONE);

    granted(new Commit("a", List.of(PLACE), second));
    assertStale(TransactionAttempts.NONE);
    assertEquals(
        TransactionState.CANCELLED, granted(TestCommands.cancelTransaction("a", "")).state());
  }

  @Test
  void belowLevel13AReopeningIsNotRecorded() {
    cluster.changeFeatureLevel(FeatureLevel.REOPENED_TRANSACTIONS - 1);
    granted(open("invoices"));
    cluster.passMillis(TTL);
    granted(open("invoices"));
    assertRejected(RejectionReason.UNKNOWN_FEATURE, node.propose(openWithoutItems("pay")));
    cluster.changeFeatureLevel(FeatureLevel.REOPENED_TRANSACTIONS);
    assertTrue(granted(new Commit("a", List.of(PLACE))).hasDocuments());
  }

  @Test
  void aTransactionWithoutItemsNeedsAllNamespacesOfItsOpener() {
    granted(openWithoutItems("pay*", "refunds"));
    for (IssueScope other : List.of(scope("tickets"), scope("pay*"), scope("pay", "refunds"))) {
      for (Command command :
          List.of(
              new TransactionCommand.Reserve("a", List.of(), "", TTL, List.of(), other, other),
              new Commit("a", List.of(), TransactionAttempts.NONE, other),
              new VoidTransaction("a", "", TransactionAttempts.NONE, other, false),
              new TransactionCommand.Cancel("a", "", other),
              new CompensationCommand.Register(
                  "a", new Compensation("https://a.example", ""), 0, other.patterns()))) {
        cluster.assertRejectedWithoutTrace(
            RejectionReason.NOT_ALLOWED, () -> node.propose(command));
      }
    }
    assertEquals(TransactionState.VOIDED, granted(voidIn("p*", "refunds")).state());
  }

  @Test
  void onlyItsOwnScopeReopensAnExpiredTransaction() {
    granted(openWithoutItems("pay"));
    cluster.passMillis(TTL);
    assertRejected(RejectionReason.NOT_ALLOWED, node.propose(openWithoutItems("tickets")));
    assertEquals(TransactionState.OPEN, granted(openWithoutItems("pay")).state());
  }

  @Test
  void anEarlyVoidBindsAnOpeningWithoutItemsOnlyWithinItsScope() {
    by("key:voider", voidIn("tickets"));
    assertRejected(RejectionReason.TRANSACTION_ENDED, by("key:other", openWithoutItems("tickets")));
    assertInstanceOf(TransactionStored.class, by("key:other", openWithoutItems("pay")));
    assertTrue(granted(new Commit("a", List.of())).hasDocuments());
  }

  @Test
  void anEarlyVoidDoesNotShowItsReasonToAnUnrelatedKey() {
    Command first =
        new VoidTransaction("a", "stolen card", TransactionAttempts.NONE, scope("pay"), false);
    TransactionRecord voided = granted(first);
    assertTrue(voided.scope().isWithin(scope("p*").patterns()));
    assertFalse(voided.scope().isWithin(scope("tickets").patterns()));
    assertEquals("", granted(voidIn("tickets")).ending().reason());
    assertRejected(RejectionReason.TRANSACTION_ENDED, by("key:other", openWithoutItems("pay")));
  }

  @Test
  void anExpiredAttemptCanBeVoidedUntilItIsOpenedAgain() {
    long attempt = granted(open("invoices")).attempt();
    cluster.passMillis(TTL);
    assertEquals(
        TransactionState.VOIDED,
        granted(new VoidTransaction("a", "", attempt, IssueScope.ALL, false)).state());
  }

  @Test
  void anAttemptStaysStaleAfterItsRowIsDeleted() {
    TransactionRecord first = granted(open("invoices"));
    TransactionKey key = new TransactionKey(TenantId.DEFAULT, "a");
    cluster.corrupt(tables -> {
      tables.table(TransactionRecord.TABLE).delete(key);
      tables.table(TransactionDeadline.TABLE).delete(first.deadline(key.tenant()));
    });
    cluster.passMillis(TTL);
    for (Command command : commandsOf(first.attempt())) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.TRANSACTION_NOT_FOUND, () -> node.propose(command));
    }
    granted(open("invoices"));
    assertStale(first.attempt());
  }

  @Test
  void anAttemptOpenedAtLevel5IsCheckedAfterTheUpgrade() {
    cluster.changeFeatureLevel(FeatureLevel.TRANSACTION_ATTEMPTS - 1);
    long attempt = granted(open("invoices")).attempt();
    for (Command command : commandsOf(attempt)) {
      assertRejected(RejectionReason.UNKNOWN_FEATURE, node.propose(command));
    }
    assertRejected(RejectionReason.UNKNOWN_FEATURE, node.propose(voidIn("*")));

    cluster.changeFeatureLevel(FeatureLevel.TRANSACTION_ATTEMPTS);
    assertStale(attempt - 1);
    assertEquals(
        TransactionState.COMMITTED, granted(new Commit("a", List.of(PLACE), attempt)).state());
  }

  @Test
  void anEarlyVoidBindsOthersOnlyIfItsCallerMayIssueInAllTheirNamespaces() {
    by("key:voider", voidIn("inv*"));
    assertRejected(RejectionReason.TRANSACTION_ENDED, by("key:other", open("invoices")));
    assertInstanceOf(TransactionStored.class, by("key:other", open("invoices", "parcels")));
  }

  @Test
  void eachEarlyVoidAddsItsOwnScope() {
    by("key:one", voidIn("invoices"));
    assertFalse(
        assertInstanceOf(TransactionStored.class, by("key:two", voidIn("parcels"))).replayed());
    assertTrue(
        assertInstanceOf(TransactionStored.class, by("key:two", voidIn("parcels"))).replayed());
    assertRejected(RejectionReason.TRANSACTION_ENDED, by("key:other", open("invoices")));
    assertRejected(RejectionReason.TRANSACTION_ENDED, by("key:other", open("parcels")));
    assertInstanceOf(TransactionStored.class, by("key:other", open("invoices", "parcels")));
  }

  @Test
  void theScopesOfARowAreBoundedButAWiderOneAlwaysFits() {
    List<Outcome> outcomes =
        Stream.of("a", "b", "c")
            .map(prefix ->
                IntStream.range(0, IssueScope.PATTERNS_MAX)
                    .mapToObj(i -> prefix + i)
                    .toArray(String[]::new))
            .map(patterns -> node.propose(voidIn(patterns)))
            .toList();
    assertInstanceOf(TransactionStored.class, outcomes.get(1));
    assertRejected(RejectionReason.LIMIT_REACHED, outcomes.get(2));
    assertEquals(List.of(IssueScope.ALL), granted(voidIn("*")).voidScopes());
  }

  @Test
  void aVoidThatIsOvertakenByTheOpeningStillNeedsItsNamespaces() {
    granted(open("invoices", "parcels"));
    cluster.assertRejectedWithoutTrace(
        RejectionReason.NOT_ALLOWED, () -> node.propose(voidIn("invoices")));
    assertEquals(TransactionState.VOIDED, granted(voidIn("invoices", "p*")).state());
  }

  @Test
  void aScopeHasOnlyTheNamespacesInWhichTheCallerMayIssue() {
    Grant issuer = new Grant(Role.ISSUER, List.of(new NamePattern("inv*")));
    assertEquals(scope("inv*"), IssueScope.of(new Grants(List.of(new Grant(Role.READER), issuer))));
    assertEquals(IssueScope.ALL, IssueScope.of(Grants.ROOT));
  }

  @Test
  void aCommandActsOnlyIfItsScopeHasAllNamespacesOfTheTransaction() {
    granted(open("invoices", "parcels"));
    Compensation call = new Compensation("https://a.example", "");
    IssueScope narrow = scope("invoices");
    IssueScope wide = scope("inv*", "parcels");
    List<Place> places = List.of(PLACE, PLACE);
    List<Command> denied =
        List.of(
            new Commit("a", places, TransactionAttempts.NONE, narrow),
            new TransactionCommand.Cancel("a", "", narrow),
            new CompensationCommand.Register(
                "a", call, TransactionAttempts.NONE, narrow.patterns()));
    for (Command allowed :
        List.of(
            new Commit("a", places, TransactionAttempts.NONE, wide),
            new TransactionCommand.Cancel("a", "", wide))) {
      for (Command command : denied) {
        cluster.assertRejectedWithoutTrace(
            RejectionReason.NOT_ALLOWED, () -> node.propose(command));
      }
      assertTrue(granted(allowed).hasDocuments());
    }
  }

  private static Command voidUnlessShared(long attempt) {
    return new VoidTransaction("a", "", attempt, IssueScope.ALL, true);
  }

  @Test
  void aSharedAttemptSurvivesAFailingWorker() {
    TransactionRecord first = granted(open("invoices"));
    TransactionRecord shared = granted(open("invoices"));
    assertEquals(first.withOrigin(TransactionRecord.Origin.SHARED), shared);
    Command failure = voidUnlessShared(first.attempt());
    assertEquals(new TransactionStored(shared, true), node.propose(failure));
    assertTrue(granted(new Commit("a", List.of(PLACE), first.attempt())).hasDocuments());
    assertRejected(RejectionReason.TRANSACTION_ENDED, node.propose(failure));
  }

  @Test
  void anExpiredSharedAttemptCanBeReopenedAndTheNextIsNotShared() {
    granted(open("invoices"));
    long first = granted(open("invoices")).attempt();
    cluster.passMillis(TTL);
    assertEquals(TransactionState.EXPIRED, granted(voidUnlessShared(first)).state());
    long second = granted(open("invoices")).attempt();
    assertEquals(TransactionState.VOIDED, granted(voidUnlessShared(second)).state());
  }

  @Test
  void anOpeningThatRunsNoBodySharesNothing() {
    long attempt = granted(open("invoices")).attempt();
    assertRejected(RejectionReason.KEY_REUSED, node.propose(open("parcels")));
    assertEquals(TransactionState.VOIDED, granted(voidUnlessShared(attempt)).state());
    assertFalse(granted(open("invoices")).isShared());
  }

  @Test
  void belowLevel10ARepeatedOpeningChangesNothing() {
    cluster.changeFeatureLevel(FeatureLevel.SHARED_ATTEMPTS - 1);
    TransactionRecord first = granted(open("invoices"));
    assertEquals(first, granted(open("invoices")));
    assertRejected(
        RejectionReason.UNKNOWN_FEATURE, node.propose(voidUnlessShared(first.attempt())));
  }
}
