package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.NamePattern;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.ImportRow.State;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.register.RegisterOutcome.Imported;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportUpdateTest {

  private static final Line INVOICES = Line.of("invoices");
  private static final Imported UPDATED = new Imported(0, 0, 1, 0);
  private static final Imported UNCHANGED = new Imported(0, 1, 0, 0);

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
  }

  @Test
  void anUpdateFillsInWhatIsMissingOnce() {
    cluster.imported("invoices", dated(1, DocumentDetails.UNKNOWN_DATE));
    assertTrue(first().details().isDateUnknown());
    ImportRow full =
        new ImportRow(
            dated(1, "2026-03-04").number(), 0, "order-1", "", State.CANCELLED, "returned");

    assertEquals(UPDATED, cluster.propose(cluster.updating("invoices", full)));
    assertEquals(UNCHANGED, cluster.propose(cluster.updating("invoices", full)));

    assertEquals(1, cluster.number(INVOICES, "order-1"));
    assertEquals("2026-03-04", first().details().documentDate());
    assertEquals("returned", first().reason());
    assertEquals(
        "2026-03-04", cluster.records(GapRecord.TABLE).getFirst().details().documentDate());
    assertEquals(1, cluster.events("documents.updated").size());
    assertEquals(1, cluster.events("document.cancelled").size());
  }

  @Test
  void withoutUpdateADateIsCountedAndARefOrACancellationIsRefused() {
    cluster.imported("invoices", dated(1, DocumentDetails.UNKNOWN_DATE));

    assertEquals(new Imported(0, 1, 0, 1), cluster.imported("invoices", dated(1, "2026-03-04")));
    assertConflict("ref", cluster.importing("invoices", List.of(INVOICES.row(1, "order-1", ""))));
    assertConflict("state", cluster.importing("invoices", List.of(cancelled(1, "", ""))));
    assertTrue(first().details().isDateUnknown());
  }

  @Test
  void aCancellationOfTheLostClusterCannotBeOverwritten() {
    cluster.backUp();
    cluster.restore(100, List.of(), "invoices");
    cluster.imported("invoices", cancelled(1, "", ""));
    List<ImportRow> issued = List.of(new ImportRow(INVOICES.value(1), 0, "", "", State.ISSUED, ""));

    assertConflict(
        "state",
        new RegisterCommand.Import(INVOICES.name(), 1, issued, true, IssueScope.UNSTATED, true));
  }

  @Test
  void anUpdateOverwritesNothing() {
    cluster.imported(
        "invoices",
        new ImportRow(
            dated(1, "2026-03-04").number(), 0, "order-1", "", State.CANCELLED, "returned"),
        INVOICES.row(2, "", ""));
    cluster.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.EraseRef(INVOICES.name(), RefKey.hashOf("order-1")));
    List<Document> before = cluster.documents("invoices");

    assertConflict("date", cluster.updating("invoices", dated(1, "2026-03-05")));
    assertConflict("ref", cluster.updating("invoices", INVOICES.row(1, "other", "")));
    assertConflict("ref", cluster.updating("invoices", INVOICES.row(2, "order-1", "")));
    assertConflict(
        "state",
        cluster.updating(
            "invoices", new ImportRow(INVOICES.value(1), 0, "", "", State.ISSUED, "")));
    assertEquals(
        UNCHANGED, cluster.propose(cluster.updating("invoices", cancelled(1, "", "other"))));
    assertEquals(
        UNCHANGED, cluster.propose(cluster.updating("invoices", INVOICES.row(1, "order-1", ""))));
    assertEquals(before, cluster.documents("invoices"));
  }

  @Test
  void theDayOfIssueIsNoUpdateButAnotherDayIs() {
    cluster.imported("invoices", INVOICES.row(1, "", ""));

    assertEquals(UNCHANGED, cluster.propose(cluster.updating("invoices", dated(1, "2027-01-15"))));
    assertEquals(UPDATED, cluster.propose(cluster.updating("invoices", dated(1, "2027-01-14"))));
  }

  @Test
  void aStatedDateMayLieOutsideThePeriodButMustBeADate() {
    cluster.create(
        "yearly",
        NamespaceRule.of(
            RegisterCluster.GAPLESS.withTemplate("{date:yyyy}-{seq:4}", Reset.YEARLY, "UTC")));
    Line line = new Line("yearly", "", 2025);
    cluster.imported("yearly", row(line, 1, DocumentDetails.NONE.withStatedDate("2026-01-02")));

    assertEquals("2026-01-02", cluster.documents("yearly").getFirst().details().documentDate());
    assertConflict("id", cluster.updating("invoices", dated(1, "2026-02-30")));
  }

  @Test
  void anIdThatPrintsAnotherMonthIsNotTheSameDocument() {
    cluster.create("invoices", RegisterCluster.gapless("{date:yyyyMM}-{seq:4}"));
    cluster.imported(
        "invoices",
        row(
            INVOICES,
            1,
            new DocumentDetails("", "2026-03-01").withStatedDate(DocumentDetails.UNKNOWN_DATE)));

    assertConflict(
        "id",
        cluster.updating("invoices", row(INVOICES, 1, new DocumentDetails("", "2026-04-09"))));
  }

  @Test
  void anIdThatPrintsAnotherEpochIsNotTheSameDocument() {
    ImportRow later = new ImportRow(INVOICES.value(1), 5, "order-1", "", State.CANCELLED, "");
    cluster.create("epochs", RegisterCluster.gapless("{seq:4}-{epoch}"));
    cluster.create("invoices", RegisterCluster.gapless("{seq:4}"));
    cluster.imported("epochs", INVOICES.row(1, "", ""));
    cluster.imported("invoices", INVOICES.row(1, "", ""));

    assertConflict("id", cluster.updating("epochs", later));
    assertEquals(UPDATED, cluster.propose(cluster.updating("invoices", later)));
  }

  @Test
  void aDocumentThatGetsARefKeepsItsPlaceInTheOrderOfIssue() {
    cluster.create("invoices", RegisterCluster.gapless("{series}/{seq:4}"));
    Line line = new Line("invoices", "A", 0);
    cluster.imported("invoices", line.row(1, "", ""), line.row(2, "second", ""));

    assertEquals(UPDATED, cluster.propose(cluster.updating("invoices", line.row(1, "first", ""))));
    assertEquals(
        List.of("first", "second"),
        cluster.documents("invoices").stream().map(Document::ref).toList());
  }

  @Test
  void aTransactionIsCancelledOnlyByRowsForAllItsNumbers() {
    commit(INVOICES, INVOICES);

    assertConflict(
        "state", cluster.updating("invoices", cancelled(1, "t", ""), cancelled(1, "t", "")));
    assertEquals(
        new Imported(0, 0, 2, 0),
        cluster.propose(cluster.updating("invoices", cancelled(1, "", ""), cancelled(2, "", ""))));
    assertEquals(1, cluster.events("transaction.cancelled").size());

    assertEquals(
        UPDATED, cluster.propose(cluster.updating("invoices", cancelled(1, "", "returned"))));
    assertEquals(
        List.of("returned", "returned"),
        cluster.records(GapRecord.TABLE).stream().map(GapRecord::reason).toList());
  }

  @Test
  void aTransactionWithOtherNamespacesMustBeNamedAndInScope() {
    cluster.create("notes", NamespaceRule.of(RegisterCluster.GAPLESS));
    commit(INVOICES, Line.of("notes"));
    IssueScope narrow = new IssueScope(List.of(new NamePattern("invoices")));

    assertConflict("state", cluster.updating("invoices", cancelled(1, "", "")));
    assertConflict(
        "id",
        new RegisterCommand.Import(
            INVOICES.name(), 1, List.of(cancelled(1, "t", "")), true, narrow, false));
    assertEquals(UPDATED, cluster.propose(cluster.updating("invoices", cancelled(1, "t", ""))));
    assertTrue(cluster.documents("notes").getFirst().cancelled());
  }

  @Test
  void aHeldNamespaceTakesCancellationsWithoutUpdate() {
    cluster.number(INVOICES, "order-1");
    commit(INVOICES, INVOICES);
    cluster.transaction(RegisterCluster.open(INVOICES, "open", true));
    cluster.backUp();
    cluster.restore(0, List.of(), "invoices");

    assertEquals(
        new Imported(1, 0, 2, 0),
        cluster.imported(
            "invoices", cancelled(1, "", "a"), cancelled(2, "t", "b"), cancelled(4, "open", "c")));
    assertEquals(
        List.of("a", "b", "b", "c"),
        cluster.documents("invoices").stream().map(Document::reason).toList());
  }

  @Test
  void levelSixKnowsNoUpdates() {
    cluster = new RegisterCluster(directory, 6);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
    cluster.imported("invoices", INVOICES.row(1, "", ""));

    assertEquals(
        UNCHANGED,
        cluster.imported("invoices", row(INVOICES, 1, new DocumentDetails("", "2026-03-04"))));
    cluster.refused(RejectionReason.UNKNOWN_FEATURE, cluster.updating("invoices"));
    for (ImportRow row : List.of(dated(2, "2026-03-04"), cancelled(2, "", "returned"))) {
      cluster.refused(RejectionReason.UNKNOWN_FEATURE, cluster.importing("invoices", List.of(row)));
    }
  }

  private void commit(Line... lines) {
    List<Wanted> wanted =
        Stream.of(lines).map(line -> new Wanted(line.name(), 1, false, line.place())).toList();
    cluster.transaction(TestCommands.openTransaction("t", wanted, "", 50_000));
    cluster.transaction(
        new TransactionCommand.Commit("t", Stream.of(lines).map(Line::place).toList()));
  }

  private void assertConflict(String field, Command command) {
    assertEquals(
        "documents[0]." + field,
        cluster.granted(Rejected.class, command).faults().getFirst().field());
  }

  private Document first() {
    return cluster.documents("invoices").getFirst();
  }

  private static ImportRow dated(long value, String date) {
    return row(INVOICES, value, DocumentDetails.NONE.withStatedDate(date));
  }

  private static ImportRow row(Line line, long value, DocumentDetails details) {
    return new ImportRow(
        new ForeignValue(line.label(), line.period(), value, details),
        0,
        "",
        "",
        State.UNSTATED,
        "");
  }

  private static ImportRow cancelled(long value, String transaction, String reason) {
    return new ImportRow(INVOICES.value(value), 0, "", transaction, State.CANCELLED, reason);
  }
}
