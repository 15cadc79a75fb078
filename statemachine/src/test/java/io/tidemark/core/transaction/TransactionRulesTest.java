package io.tidemark.core.transaction;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.restore.RepeatedRestoreTest;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class TransactionRulesTest {

  private static final long MINUTE = 60_000;
  private static final Place PLACE = new Place(PeriodLabel.NONE, TimeWindow.EMPTY);

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final NamespaceRecord invoices = n1.put("invoices", rule(1_000));
  private final NamespaceRecord parcels = n1.put("parcels", SequenceRule.DEFAULT);

  private static SequenceRule rule(long valueMax) {
    return SequenceRule.plain(SequenceMode.GAPLESS, 1, 1, valueMax, new RangeSize(1, 100));
  }

  private static Wanted wanted(NamespaceRecord namespace, int count, boolean early) {
    return new Wanted(namespace.name(), count, early, PLACE);
  }

  private static Command reserve(String id, Wanted... wanted) {
    return TestCommands.openTransaction(id, List.of(wanted), "order " + id, 15 * MINUTE);
  }

  private static Command commit(String id, int items) {
    return new TransactionCommand.Commit(id, List.of(PLACE, PLACE).subList(0, items));
  }

  private TransactionRecord storedAfter(TestProcess node, Command command) {
    return node.granted(TransactionOutcome.TransactionStored.class, command).transaction();
  }

  /** Returns the gaps of the invoice sequence, ordered by first value. */
  private Map<Long, GapRecord.Cause> gaps() {
    Map<Long, GapRecord.Cause> gaps = new TreeMap<>();
    cluster.store.read(view -> {
      view.table(GapRecord.TABLE)
          .scanAll((key, gap) ->
              key.line().namespaceNumber() != invoices.number()
                  || gaps.put(key.first(), gap.cause()) == null);
      return gaps;
    });
    return gaps;
  }

  @Test
  void aCommitReturnsTheNumbersOfAllNamespacesAtomicallyAndIsIdempotent() {
    TransactionRecord opened =
        storedAfter(n1, reserve("a", wanted(invoices, 1, false), wanted(parcels, 3, false)));
    assertFalse(opened.items().getFirst().isNumbered());
    storedAfter(n1, reserve("b", wanted(invoices, 1, false)));
    assertEquals(1, storedAfter(n2, commit("b", 1)).items().getFirst().numbers().range().first());

    TransactionRecord committed = storedAfter(n1, commit("a", 2));
    assertEquals(new IdRange(2, 3, 1), committed.items().get(0).numbers().range());
    assertEquals(new IdRange(1, 4, 1), committed.items().get(1).numbers().range());
    assertEquals(committed, storedAfter(n2, commit("a", 2)));
    assertEquals(
        committed,
        storedAfter(n2, reserve("a", wanted(invoices, 1, false), wanted(parcels, 3, false))));
    assertEquals(Map.of(), gaps());
    assertRejected(
        RejectionReason.TRANSACTION_ENDED, n1.propose(TestCommands.voidTransaction("a", "")));
    assertRejected(
        RejectionReason.KEY_REUSED, n1.propose(reserve("a", wanted(invoices, 2, false))));
  }

  @Test
  void anUnusedEarlyReservationLeavesAGapWithAReason() {
    storedAfter(n1, reserve("a", wanted(invoices, 2, true)));
    storedAfter(n1, reserve("b", wanted(invoices, 1, true)));
    assertEquals(Map.of(1L, GapRecord.Cause.OPEN, 3L, GapRecord.Cause.OPEN), gaps());
    storedAfter(n1, TestCommands.voidTransaction("a", "typed twice"));
    storedAfter(n1, commit("b", 1));
    assertEquals(Map.of(1L, GapRecord.Cause.VOIDED), gaps());
    storedAfter(n1, TestCommands.cancelTransaction("b", "sent back"));
    assertEquals(Map.of(1L, GapRecord.Cause.VOIDED, 3L, GapRecord.Cause.CANCELLED), gaps());
    assertRejected(RejectionReason.TRANSACTION_ENDED, n1.propose(commit("a", 1)));
    assertRejected(RejectionReason.TRANSACTION_ENDED, n1.propose(commit("b", 1)));
  }

  @Test
  void aTransactionExpiresAtItsDeadlineRegardlessOfTheCaller() {
    storedAfter(n1, reserve("a", wanted(invoices, 1, true)));
    storedAfter(n1, reserve("b", wanted(invoices, 1, false)));
    for (int minute = 0; minute < 14; minute++) {
      cluster.passMillis(MINUTE);
    }
    assertEquals(TransactionState.COMMITTED, storedAfter(n1, commit("b", 1)).state());
    assertRejected(
        RejectionReason.TRANSACTION_ENDED,
        n1.propose(TestCommands.cancelTransaction("a", "not committed")));
    cluster.passMillis(MINUTE);
    assertEquals(Map.of(1L, GapRecord.Cause.EXPIRED), gaps());
    assertRejected(RejectionReason.TRANSACTION_ENDED, n2.propose(commit("a", 1)));
  }

  private void expire(String id) {
    storedAfter(n1, reserve(id, wanted(invoices, 1, true)));
    for (int minute = 0; minute < 15; minute++) {
      cluster.passMillis(MINUTE);
    }
  }

  @Test
  void aLateCommitIsRejectedWithAHintToReopenTheTransaction() {
    expire("a");
    Outcome late = n1.propose(commit("a", 1));
    assertEquals(
        "transaction a is expired; to continue, open it again",
        assertInstanceOf(Outcome.Rejected.class, late).detail());
  }

  @Test
  void anExpiredTransactionCanBeReopened() {
    expire("a");
    TransactionRecord reopened = storedAfter(n2, reserve("a", wanted(invoices, 1, true)));
    assertEquals(new IdRange(2, 3, 1), reopened.items().getFirst().numbers().range());
    Command commit = new TransactionCommand.Commit("a", List.of(PLACE), reopened.attempt());
    assertEquals(TransactionState.COMMITTED, storedAfter(n1, commit).state());
    assertEquals(Map.of(1L, GapRecord.Cause.EXPIRED), gaps());
  }

  @Test
  void anExpiredTransactionCannotBeReopenedAfterAVoid() {
    expire("a");
    assertEquals(
        TransactionState.VOIDED,
        storedAfter(n1, TestCommands.voidTransaction("a", "late")).state());
    assertEquals(
        TransactionState.VOIDED, storedAfter(n2, reserve("a", wanted(invoices, 1, true))).state());
    assertEquals(Map.of(1L, GapRecord.Cause.VOIDED), gaps());
  }

  @Test
  void aDayWithoutAQuorumExpiresNoTransaction() {
    storedAfter(n1, reserve("a", wanted(invoices, 1, false)));
    cluster.passMillis(24 * 60 * MINUTE);
    assertEquals(TransactionState.COMMITTED, storedAfter(n1, commit("a", 1)).state());
  }

  @Test
  void reservedCapacityIsAvailableAtCommit() {
    NamespaceRecord few = n1.put("few", rule(5));
    storedAfter(n1, reserve("a", wanted(few, 3, false)));
    assertRejected(
        RejectionReason.SEQUENCE_EXHAUSTED, n1.propose(reserve("b", wanted(few, 3, true))));
    assertRejected(
        RejectionReason.SEQUENCE_EXHAUSTED, n1.propose(reserve("b", wanted(few, 3, false))));
    storedAfter(n1, reserve("b", wanted(few, 2, true)));
    for (Command breaking :
        List.of(
            new NamespaceCommand.DeleteNamespace(few.name(), Precondition.none()),
            TestCommands.putNamespace(few.name(), NamespaceRule.of(rule(4)), Precondition.none()),
            TestCommands.raiseHighWaterMark(few.name(), PeriodLabel.NONE, 4))) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.NUMBERS_PROMISED, () -> n1.propose(breaking));
    }
    cluster.fillUp();
    assertEquals(
        new IdRange(3, 6, 1), storedAfter(n1, commit("a", 1)).items().getFirst().numbers().range());
    n1.granted(
        NamespaceOutcome.NamespaceDeleted.class,
        new NamespaceCommand.DeleteNamespace(few.name(), Precondition.none()));
  }

  @Test
  void aTransactionVoidedBeforeItWasOpenedCannotBeOpened() {
    TransactionRecord barred = storedAfter(n1, TestCommands.voidTransaction("late", "timed out"));
    assertEquals(List.of(), barred.items());
    assertRejected(
        RejectionReason.TRANSACTION_ENDED, n2.propose(reserve("late", wanted(invoices, 1, true))));
    assertRejected(RejectionReason.TRANSACTION_NOT_FOUND, n2.propose(commit("never", 1)));
  }

  @Test
  void voidingAnUnopenedTransactionDoesNotBlockOtherCallers() {
    storedAfter(n1, TestCommands.voidTransaction("a", "not mine"));
    Envelope byAnother =
        new Envelope(
            n1.node(),
            n1.incarnation(),
            cluster.nowMillis(),
            cluster.nextNonce(),
            TenantId.DEFAULT,
            "key:other",
            "r-1",
            FeatureLevel.TRANSACTIONS,
            reserve("a", wanted(invoices, 1, false)));
    TransactionOutcome.TransactionStored storedAfter =
        assertInstanceOf(
            TransactionOutcome.TransactionStored.class, cluster.apply(byAnother).outcome());
    assertEquals(TransactionState.OPEN, storedAfter.transaction().state());
  }

  @Test
  void aRejectedTransactionLeavesNoState() {
    NamespaceRecord few = n1.put("few", rule(1));
    cluster.assertRejectedWithoutTrace(
        RejectionReason.SEQUENCE_EXHAUSTED,
        () -> n1.propose(reserve("a", wanted(invoices, 1, true), wanted(few, 2, false))));
    assertEquals(new IdRange(1, 2, 1), first(n1, "a"));
  }

  private IdRange first(TestProcess node, String id) {
    return storedAfter(node, reserve(id, wanted(invoices, 1, true)))
        .items()
        .getFirst()
        .numbers()
        .range();
  }

  @Test
  void aGaplessLineAcceptsOnlyIdempotentRequests() {
    assertRejected(
        RejectionReason.KEY_REQUIRED, n1.propose(TestProcess.reserveCommand(invoices, 1, 1)));
    assertEquals(
        1,
        n1.granted(
                IdempotentOutcome.RefBound.class,
                new IdempotentCommand.BindRef("x", TestProcess.reserveCommand(invoices, 1, 1)))
            .ref()
            .value());
  }

  @Test
  @Tag("slow")
  void aValueResolvesToItsTransactionUntilTheTransactionIsDeleted() {
    storedAfter(n1, reserve("a", wanted(invoices, 3, true)));
    LineKey line = new LineKey(invoices.tenant(), invoices.number(), PeriodLabel.NONE);
    for (long value = 1; value <= 4; value++) {
      long request = value;
      String found =
          cluster
              .find(view -> TransactionOfValues.of(view, line, request))
              .map(TransactionRecord::id)
              .orElse("");
      assertEquals(value <= 3 ? "a" : "", found);
    }
    storedAfter(n1, TestCommands.voidTransaction("a", ""));
    cluster.serveMoreThan(TransactionRecord.KEPT_MILLIS_MAX + TransactionRecord.KEPT_MILLIS);
    for (TableId<?, ?> table :
        List.of(TransactionRecord.TABLE, TransactionDeadline.TABLE, TransactionOfValues.TABLE)) {
      assertEquals(0L, cluster.find(view -> view.table(table).rows()).orElseThrow(), table::name);
    }
    assertEquals(Map.of(1L, GapRecord.Cause.VOIDED), gaps());
  }

  @Test
  void aRestoreLeavesOpenTransactionsToAnOperatorAndRecordsTheGap() {
    cluster.apply(
        cluster.envelope(
            new NodeName("n3"),
            IncarnationNumber.NONE,
            cluster.nowMillis(),
            cluster.nextNonce(),
            TestCommands.registerIncarnation(
                "with-a-secret", ClusterSecret.of(new byte[ClusterSecret.BYTES]))));
    storedAfter(n1, reserve("early", wanted(invoices, 2, true)));
    // It is reopened, and the operator still needs no attempt.
    storedAfter(n1, TestCommands.openTransaction("late", List.of(), "", MINUTE));
    cluster.passMillis(MINUTE);
    storedAfter(n1, reserve("late", wanted(invoices, 1, false)));
    storedAfter(
        n1, TestCommands.openTransaction("over", List.of(wanted(invoices, 1, true)), "", MINUTE));
    cluster.passMillis(MINUTE);
    cluster.corrupt(
        new Restoration(
                RepeatedRestoreTest.NEW,
                100,
                10,
                new Cutoff(cluster.nowMillis(), 1_000),
                null,
                NamespaceBounds.NONE)
            ::applyTo);
    cluster.changeVoters("n1", "n2", "n3");
    TestProcess after = cluster.start("n1");
    cluster.start("n2");
    cluster.start("n3");
    cluster.passMillis(TransactionRecord.OPEN_MILLIS_MAX);
    assertEquals(
        Map.of(1L, GapRecord.Cause.OPEN, 3L, GapRecord.Cause.EXPIRED, 4L, GapRecord.Cause.RESTORED),
        gaps());
    assertEquals(
        TransactionState.UNKNOWN,
        cluster
            .find(view -> view.table(TransactionRecord.TABLE).get(key("late")))
            .orElseThrow()
            .state());
    assertEquals(
        new IdRange(104, 105, 1),
        storedAfter(after, commit("late", 1)).items().getFirst().numbers().range());
    assertTrue(
        after.granted(TransactionOutcome.TransactionStored.class, commit("late", 1)).replayed());
    storedAfter(after, TestCommands.voidTransaction("early", "printed by nobody"));
    assertTrue(gaps().containsValue(GapRecord.Cause.VOIDED));
  }

  private static TransactionKey key(String id) {
    return new TransactionKey(TenantId.DEFAULT, id);
  }
}
