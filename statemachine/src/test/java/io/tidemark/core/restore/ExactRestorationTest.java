package io.tidemark.core.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveOutcome.ArchiveSet;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ExactRestorationTest {
  private static final long FENCE = 9;
  private static final Fork EXACT = new ExactRestoration("exact");
  private static final Fork BOUNDED =
      new Restoration(
          "bounded", 10, 10, new Cutoff(TestCluster.BEGIN_MILLIS, 0), null, NamespaceBounds.NONE);
  private static final ArchiveRecord CONTINUED =
      new ArchiveRecord(
          "a1",
          ArchiveMode.SYNC,
          null,
          false,
          new ArchiveChain(FENCE, FENCE, List.of()),
          null,
          RestoreMark.NONE);

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final NamespaceRecord invoices = n1.put("invoices", SequenceRule.DEFAULT);

  ExactRestorationTest() {
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    cluster.start("n2").propose(TestCommands.registerIncarnation("with a secret", secret));
    n1.granted(ArchiveSet.class, new ArchiveCommand.Enable("a1"));
    n1.granted(ArchiveSet.class, new ArchiveCommand.Claim("a1", 7, 1, 0, 0));
    n1.granted(ArchiveSet.class, new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
  }

  private void mark(boolean exact) {
    cluster.store.writeOnly(tables -> ArchiveRules.markRestored(tables, FENCE, exact));
  }

  private void restore(Fork fork) {
    cluster.store.writeOnly(fork::applyTo);
  }

  private Map<String, String> rowsThatMustStay() {
    Map<String, String> rows = cluster.dump();
    rows.keySet()
        .removeIf(key ->
            key.startsWith("event") || key.startsWith("archive") || key.startsWith("time_step"));
    return rows;
  }

  @Test
  void refsOpenTransactionsAndUnusedSequencesStayButTheDataKeyGoes() {
    n1.put("unused", SequenceRule.DEFAULT);
    n1.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.BindRef("order", TestProcess.reserveCommand(invoices, 1, 1)));
    TransactionCommand.Wanted item =
        new TransactionCommand.Wanted(
            invoices.name(),
            1,
            false,
            new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY));
    n1.granted(
        TransactionOutcome.class,
        new TransactionCommand.Reserve("open", List.of(item), "", 60_000, List.of()));
    Map<String, String> before = rowsThatMustStay();
    cluster.store.writeOnly(
        tables -> EncryptionRules.adopt(tables, WrappedKey.of(new byte[WrappedKey.BYTES])));

    mark(true);
    restore(EXACT);

    assertEquals(before, rowsThatMustStay());
    assertEquals(Optional.of(CONTINUED), cluster.find(ArchiveRecord::of));
  }

  @Test
  void unprintedSeriesSkipNothingAndKeepTheirIdempotencyKeys() {
    n1.put("chats", TestSeries.RULE);
    n1.propose(TestSeries.byKey("k", TestSeries.take("a", "deleted")));
    n1.propose(TestSeries.delete("deleted"));
    mark(true);

    restore(EXACT);

    TestProcess successor = cluster.start("n1");
    TestSeries.assertTaken(
        successor.propose(TestSeries.byKey("k", TestSeries.take("a", "deleted"))), 1, 1);
    TestSeries.assertTaken(
        successor.propose(TestSeries.byKey("next", TestSeries.take("a", "deleted", "new"))),
        2,
        2,
        1);
  }

  @Test
  void timestampsContinueAtTheEndOfTheLeadersRange() {
    NamespaceRecord events = n1.put("events", NamespaceRule.of(Kind.TIMESTAMP));
    LineCommand second =
        new LineCommand.ReserveTimestamps(
            events.name(), events.generation(), 0, 1, cluster.nowMillis() + 1_000);
    long end = n1.granted(LineOutcome.RangeReserved.class, second).range().end();
    mark(true);

    restore(EXACT);

    assertEquals(
        end, cluster.start("n1").granted(LineOutcome.RangeReserved.class, second).range().first());
  }

  @Test
  void onlyTheFirstStepOfTimeAfterARestoreHasNoLimit() {
    long year = 365 * 86_400_000L;
    mark(true);
    restore(EXACT);
    TestProcess successor = cluster.start("n1");
    cluster.changeVoters("n1");
    for (int years = 1; years <= 2; years++) {
      successor.proposeAt(
          TestCluster.BEGIN_MILLIS + years * year, new IncarnationCommand.ReportClock());
      assertEquals(TestCluster.BEGIN_MILLIS + year, cluster.cluster().replicatedTimeMillis());
    }
  }

  @Test
  void onlyNewProcessesContinueAndTheyLeaveNoGap() {
    IdRange last = n1.reserve(invoices, 5);
    mark(true);
    restore(EXACT);

    assertEquals(Membership.NOTHING, cluster.cluster().members());
    TestCluster.assertRejected(
        RejectionReason.SUPERSEDED_INCARNATION,
        n1.propose(TestProcess.reserveCommand(invoices, 1, 1)));
    TestProcess successor = cluster.start("n1");
    assertTrue(successor.incarnation().value() > n1.incarnation().value());
    assertEquals(last.end(), successor.reserve(invoices, 1).first());
  }

  @Test
  void theFloorOfAnEarlierRestoreStillApplies() {
    mark(false);
    restore(BOUNDED);
    ClusterRecord before = cluster.cluster();
    mark(true);
    restore(EXACT);

    assertEquals(before.floor(), cluster.cluster().floor());
    assertEquals(before.epoch() + 1, cluster.cluster().epoch());
  }

  @Test
  void anInexactFileNeedsBoundsAndContinuesAfterTheFence() {
    n1.granted(ArchiveSet.class, new ArchiveCommand.SetMode(ArchiveMode.ASYNC, false));
    mark(false);
    assertThrows(IllegalStateException.class, () -> restore(EXACT));
    restore(BOUNDED);
    assertEquals(Optional.of(CONTINUED), cluster.find(ArchiveRecord::of));
  }

  @Test
  void aPlainBackupOfTheSuccessorNeedsBoundsAndLosesTheArchiveSetting() {
    mark(true);
    restore(EXACT);
    assertThrows(IllegalStateException.class, () -> restore(EXACT));
    restore(BOUNDED);
    assertEquals(Optional.empty(), cluster.find(ArchiveRecord::of));
  }
}
