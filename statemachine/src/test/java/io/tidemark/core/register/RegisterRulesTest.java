package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.DAY;
import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static io.tidemark.core.register.RegisterCluster.gapless;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegisterRulesTest {

  private static final Line INVOICES = Line.of("invoices");

  private RegisterCluster cluster;

  @BeforeEach
  void createInvoices(@TempDir Path directory) {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", gapless("INV-{seq:4}"));
  }

  @Test
  void anImportWithOneConflictChangesNothing() {
    cluster.number(INVOICES, "a");

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(5, "b", ""), INVOICES.row(6, "a", ""))));

    assertEquals(2, cluster.mark(INVOICES));
    assertEquals(1, cluster.documents("invoices").size());
  }

  @Test
  void theEarlyNumberOfAVoidedTransactionCannotBeImported() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", true));
    cluster.transaction(TestCommands.voidTransaction("t", ""));

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(1, "a", ""))));
  }

  @Test
  void anImportLeavesRoomForOpenTransactions() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", false));

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(9_999, "a", ""))));
    assertEquals(1, cluster.imported("invoices", INVOICES.row(9_998, "a", "")).imported());
  }

  @Test
  void aRefBelongsToOneSeries() {
    cluster.create("branches", gapless("{series}/{seq:3}"));

    assertEquals(1, cluster.number(new Line("branches", "a", 0), "first"));
    assertEquals(1, cluster.number(new Line("branches", "A", 0), "second"));
    cluster.refused(
        RejectionReason.REF_CONFLICT, cluster.bind(new Line("branches", "A", 0), "first"));
    cluster.refused(RejectionReason.SERIES_INVALID, cluster.bind(Line.of("branches"), "third"));
    cluster.refused(
        RejectionReason.SERIES_INVALID, cluster.bind(new Line("invoices", "a", 0), "third"));
  }

  @Test
  void aChronologicalSequenceRefusesAnEarlierDate() {
    cluster.create(
        "dated",
        NamespaceRule.of(GAPLESS.withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE))));

    cluster.granted(IdempotentOutcome.RefBound.class, dated("a", "2027-01-10"));
    cluster.granted(IdempotentOutcome.RefBound.class, dated("b", "2027-01-10"));
    cluster.refused(RejectionReason.DATE_OUT_OF_ORDER, dated("c", "2027-01-09"));
    cluster.refused(RejectionReason.BAD_COMMAND, dated("c", "2027-02-30"));
  }

  @Test
  void aTemplateMayBeWidenedButMayNotPrintAnOldIdAgain() {
    cluster.number(INVOICES, "a");

    cluster.refused(
        RejectionReason.RULE_FROZEN,
        RegisterCluster.put("invoices", gapless("INV-0{seq:3:base36}")));
    cluster.create("invoices", gapless("INV-{seq:4+}"));

    assertEquals(2, cluster.number(INVOICES, "b"));
    assertEquals(
        List.of(0, 1),
        cluster.documents("invoices").stream()
            .map(document -> document.details().templateVersion())
            .toList());
  }

  @Test
  void expiryFreesARefButNotItsNumber() {
    cluster.create("invoices", gapless("INV-{seq:4}").withRetention(DAY));
    cluster.number(INVOICES, "a");

    cluster.pass(DAY);

    assertEquals(0, cluster.<Long>read(view -> view.table(RefRecord.TABLE).rows()));
    assertEquals(2, cluster.number(INVOICES, "a"));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(1, "b", ""))));
  }

  @Test
  void aCommittedTransactionKeepsItsNumberForEver() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", false));
    cluster.transaction(RegisterCluster.commit(INVOICES, "t"));

    cluster.serve(500 * DAY);

    TransactionRecord retried = cluster.transaction(RegisterCluster.open(INVOICES, "t", false));
    assertTrue(retried.isArchived());
    assertEquals(1, retried.items().getFirst().numbers().range().first());
  }

  @Test
  void aHoldCoversANamespaceThatNoBackupHasAndSurvivesTheNextRestore() {
    cluster.backUp();
    cluster.restore(100, List.of(), "credit*");
    cluster.backUp();
    cluster.restore(100, List.of());
    Line credits = Line.of("credits");
    cluster.create("credits", gapless("C-{seq:4}"));

    cluster.refused(RejectionReason.NAMESPACE_HELD, cluster.bind(credits, "a"));
    assertTrue(cluster.resume("credits", List.of(credits.value(7))));

    assertEquals(8, cluster.number(credits, "a"));
    assertEquals(201, cluster.number(INVOICES, "a"));
  }

  @Test
  void aTransactionWithoutItemsCanBeDecidedAfterARestore() {
    cluster.transaction(TestCommands.openTransaction("t", List.of(), "", 50_000));
    cluster.backUp();
    cluster.restore(0, List.of());

    assertEquals(
        TransactionState.VOIDED,
        cluster.transaction(TestCommands.voidTransaction("t", "")).state());
  }

  @Test
  void importingALaterAttemptDoesNotCommitTheEarlyNumberOfTheFormerOne() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", true));
    cluster.backUp();
    cluster.restore(0, List.of(), "invoices");

    // After the backup, it expired, was opened again and was committed.
    cluster.imported("invoices", INVOICES.row(2, "", "t"));

    assertEquals(
        List.of(2L),
        cluster.documents("invoices").stream().map(document -> document.range().first()).toList());
  }

  @Test
  void aSettledTransactionGetsNoNumberBesideItsEarlyOne() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", true));
    cluster.backUp();
    cluster.restore(0, List.of(), "invoices");
    cluster.imported("invoices", INVOICES.row(1, "", "t"));

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(2, "", "t"))));
  }

  @Test
  void theGapOfARestoreIsPrintedWithTheCurrentTemplate() {
    cluster.number(INVOICES, "a");
    cluster.create("invoices", gapless("INV-{seq:4+}"));
    cluster.backUp();
    cluster.restore(100, List.of());

    RangeKey first =
        new RangeKey(
            new LineKey(TenantId.DEFAULT, cluster.namespace("invoices").number(), PeriodLabel.NONE),
            2);
    GapRecord gap =
        cluster.read(view -> Objects.requireNonNull(view.table(GapRecord.TABLE).get(first)));
    assertEquals(1, gap.details().templateVersion());
  }

  @Test
  void aCancelledTransactionIsImportedAsCancelledAcrossBatchesAndNamespaces() {
    cluster.create("credits", gapless("C-{seq:4}"));
    cluster.imported("invoices", cancelled(1, "t"), cancelled(2, "t"));
    cluster.refused(RejectionReason.TRANSACTION_ENDED, RegisterCluster.commit(INVOICES, "t"));
    cluster.serve(500 * DAY);

    assertEquals(
        new RegisterOutcome.Imported(1, 1, 0, 0),
        cluster.imported("invoices", cancelled(2, "t"), cancelled(3, "t")));
    cluster.imported("credits", cancelled(1, "t"));

    cluster.refused(RejectionReason.TRANSACTION_ENDED, RegisterCluster.commit(INVOICES, "t"));
    assertEquals(TransactionState.CANCELLED, reopened("t").state());
    assertEquals(4, reopened("t").items().size());
  }

  @Test
  void aTransactionWithAnIssuedDocumentIsImportedAsCommittedInAnyOrder() {
    cluster.imported("invoices", cancelled(1, "t"), INVOICES.row(2, "", "u"));
    cluster.imported("invoices", INVOICES.row(3, "", "t"), cancelled(4, "u"));

    assertEquals(TransactionState.COMMITTED, reopened("t").state());
    assertEquals(TransactionState.COMMITTED, reopened("u").state());
    assertEquals(
        List.of(true, false, false, true),
        cluster.documents("invoices").stream().map(Document::cancelled).toList());
  }

  @Test
  void aTransactionThatACallerCancelledTakesOnlyCancelledRows() {
    cluster.imported("invoices", INVOICES.row(1, "", "t"));
    cluster.transaction(TestCommands.cancelTransaction("t", "returned"));
    cluster.imported("invoices", cancelled(2, "t"));

    cluster.refused(
        RejectionReason.IMPORT_CONFLICT,
        cluster.importing("invoices", List.of(INVOICES.row(3, "", "t"))));
    assertEquals("returned", reopened("t").ending().reason());
  }

  @Test
  void aTransactionThatWasOpenInTheBackupIsImportedAsCancelled() {
    cluster.transaction(RegisterCluster.open(INVOICES, "t", false));
    cluster.backUp();
    cluster.restore(0, List.of(), "invoices");
    cluster.imported("invoices", cancelled(1, "t"));

    assertEquals(TransactionState.CANCELLED, reopened("t").state());
  }

  @Test
  void anEarlierLevelImportsEveryTransactionAsCommitted(@TempDir Path directory) {
    cluster = new RegisterCluster(directory, FeatureLevel.CANCELLED_IMPORTS - 1);
    cluster.create("invoices", gapless("INV-{seq:4}"));
    cluster.imported("invoices", cancelled(1, "t"));
    assertEquals(TransactionState.COMMITTED, reopened("t").state());

    cluster.transaction(TestCommands.cancelTransaction("t", ""));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT, cluster.importing("invoices", List.of(cancelled(2, "t"))));
  }

  private static ImportRow cancelled(long value, String transaction) {
    return new ImportRow(INVOICES.value(value), 0, "", transaction, ImportRow.State.CANCELLED, "");
  }

  private TransactionRecord reopened(String id) {
    return cluster.transaction(RegisterCluster.open(INVOICES, id, false));
  }

  private Command dated(String ref, String date) {
    return new IdempotentCommand.BindRef(
        ref,
        new LineCommand.ReserveRange(
            new NamespaceName("dated"),
            1,
            PeriodLabel.NONE,
            1,
            1,
            TimeWindow.EMPTY,
            false,
            new DocumentDetails("", date)));
  }
}
