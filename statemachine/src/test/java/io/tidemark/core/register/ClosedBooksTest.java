package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.DAY;
import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static io.tidemark.core.register.RegisterCluster.commit;
import static io.tidemark.core.register.RegisterCluster.open;
import static io.tidemark.core.register.RegisterCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster starts on 2027-01-15 at 08:00 UTC. */
final class ClosedBooksTest {
  private static final Line OLD = new Line("invoices", "", 2026);
  private static final Line NEW = new Line("invoices", "", 2027);
  private static final Line PLAIN = Line.of("plain");
  private static final NamespaceRule YEARLY =
      NamespaceRule.of(
          GAPLESS.withTemplate("{date:yyyy}-{seq:4}", Reset.YEARLY, "UTC").withLate(31 * DAY));

  private final Path directory;
  private final RegisterCluster cluster;

  ClosedBooksTest(@TempDir Path directory) {
    this.directory = directory;
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", YEARLY);
    cluster.create("plain", NamespaceRule.of(GAPLESS));
  }

  private static Closing through(String day) {
    return Closing.of(LocalDate.parse(day));
  }

  private void close(Line line, String day) {
    cluster.create(
        line.namespace(), cluster.namespace(line.namespace()).rule().withClosing(through(day)));
  }

  private void closed(Command command) {
    cluster.refused(RejectionReason.BOOKS_CLOSED, command);
  }

  private void accepted(Command command) {
    Outcome outcome = cluster.propose(command);
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }

  private static ImportRow cancelled(Line line, long value, String transaction) {
    return new ImportRow(line.value(value), 0, "", transaction, ImportRow.State.CANCELLED, "");
  }

  private static ImportRow stating(Line line, long value, String date) {
    return new ImportRow(
        new ForeignValue(
            line.label(), line.period(), value, DocumentDetails.NONE.withStatedDate(date)),
        0,
        "",
        "",
        ImportRow.State.UNSTATED,
        "");
  }

  @Test
  void aClosedYearRefusesEveryChange() {
    cluster.number(OLD, "a");
    accepted(open(OLD, "paid", false));
    accepted(commit(OLD, "paid"));

    close(OLD, "2026-12-31");

    closed(cluster.bind(OLD, "b"));
    closed(cluster.byKey(OLD, "key", 2));
    closed(open(OLD, "t", false));
    closed(open(OLD, "t", true));

    closed(new TransactionCommand.Cancel("paid", "", IssueScope.UNSTATED));
    closed(new IdempotentCommand.CancelRef(OLD.name(), RefKey.hashOf("a"), ""));
    closed(OLD.cancel(1, ""));
    closed(OLD.cancel(2, ""));
    closed(cluster.updating("invoices", cancelled(OLD, 1, "")));
    closed(cluster.updating("invoices", NEW.row(1, "c", ""), OLD.row(9, "d", "")));
    closed(cluster.updating("invoices", stating(OLD, 9, "2027-01-02")));
    closed(cluster.updating("invoices", stating(NEW, 9, "2026-12-30")));
    closed(cluster.continuing(OLD, 30));
    closed(new LineCommand.RaiseHighWaterMark(OLD.name(), OLD.label(), 30, OLD.period()));
    assertEquals(1, cluster.number(NEW, "b"));
  }

  @Test
  void belowTheCountOfOpenDatesATransactionThatWasClosedOverCannotCommit() {
    RegisterCluster earlier = new RegisterCluster(directory, FeatureLevel.OPEN_DATES - 1);
    earlier.create("invoices", YEARLY);
    earlier.transaction(open(OLD, "racing", false));
    earlier.create("invoices", YEARLY.withClosing(through("2026-12-31")));

    earlier.refused(RejectionReason.BOOKS_CLOSED, commit(OLD, "racing"));
  }

  @Test
  void retriesErasureAndExplanationsStillWork() {
    Supplier<List<Command>> commands =
        () ->
            List.of(
                cluster.bind(OLD, "a"),
                cluster.byKey(OLD, "key", 1),
                open(OLD, "t", false),
                commit(OLD, "t"),
                OLD.cancel(1, ""),
                cluster.updating("invoices", OLD.row(9, "b", "")),
                cluster.continuing(OLD, 30));
    commands.get().forEach(this::accepted);
    close(OLD, "2026-12-31");

    commands.get().forEach(this::accepted);
    accepted(OLD.explain(4, 8, "drafts"));
    accepted(new IdempotentCommand.EraseRef(OLD.name(), RefKey.hashOf("a")));
  }

  @Test
  void aDocumentWithoutADateHasItsDayOfIssueInTheZone() {
    cluster.number(PLAIN, "morning");
    cluster.pass(DAY / 2);
    cluster.number(PLAIN, "after midnight in the east");
    Closing east = new Closing("2027-01-15", through("2027-01-15").endMillis() - DAY / 4);
    cluster.create("plain", NamespaceRule.of(GAPLESS).withClosing(east));

    closed(PLAIN.cancel(1, ""));
    closed(cluster.updating("plain", stating(PLAIN, 1, "2027-01-16")));
    closed(cluster.updating("plain", stating(PLAIN, 2, "2027-01-10")));
    accepted(PLAIN.cancel(2, ""));
    assertEquals(3, cluster.number(PLAIN, "next"));
    accepted(cluster.continuing(PLAIN, 30));
  }

  @Test
  void anUnknownDateIsClosedUnlessThePeriodIsLater() {
    close(OLD, "2026-12-31");
    close(PLAIN, "2026-12-31");

    closed(cluster.updating("plain", stating(PLAIN, 1, DocumentDetails.UNKNOWN_DATE)));
    accepted(cluster.updating("invoices", stating(NEW, 1, DocumentDetails.UNKNOWN_DATE)));
  }

  @Test
  void anotherNamespaceCannotCancelAClosedDocumentThroughItsTransaction() {
    accepted(
        TestCommands.openTransaction(
            "t",
            List.of(
                new TransactionCommand.Wanted(PLAIN.name(), 1, false, PLAIN.place()),
                new TransactionCommand.Wanted(OLD.name(), 1, false, OLD.place())),
            "",
            50_000));
    accepted(new TransactionCommand.Commit("t", List.of(PLAIN.place(), OLD.place())));
    close(OLD, "2026-12-31");

    closed(cluster.updating("plain", cancelled(PLAIN, 1, "t")));
  }

  @Test
  void onlyAnExplicitChangeReopensAndItIsAudited() {
    close(OLD, "2026-12-31");
    cluster.create("invoices", YEARLY);
    accepted(new NamespaceCommand.DeleteNamespace(OLD.name(), Precondition.none()));
    cluster.create("invoices", YEARLY);
    closed(cluster.bind(OLD, "a"));

    close(OLD, "2026-11-30");
    cluster.create("invoices", YEARLY.withClosing(Closing.REOPEN));

    assertEquals(YEARLY, cluster.namespace("invoices").rule());
    assertEquals(1, cluster.events("namespace.closed").size());
    List<String> events = cluster.events("namespace.reopened");
    assertEquals(2, events.size());
    assertTrue(
        events
            .getFirst()
            .contains("\"closed_through\":\"2026-11-30\",\"previous\":\"2026-12-31\""));
  }

  @Test
  void theDayMustHaveEndedAndTheZoneMustStay() {
    for (Closing invalid :
        List.of(through("2027-01-15"), new Closing("2027-01-15", 1), new Closing("soon", 0))) {
      cluster.refused(RejectionReason.RULE_INVALID, put("invoices", YEARLY.withClosing(invalid)));
    }
    close(PLAIN, "2027-01-14");
    closed(put("plain", NamespaceRule.of(GAPLESS.withTemplate(null, Reset.NONE, "Asia/Tokyo"))));
  }

  @Test
  void aHeldNamespaceTakesItsLostDocuments() {
    cluster.number(OLD, "a");
    close(OLD, "2026-12-31");
    cluster.backUp();
    cluster.restore(100, List.of(), "invoices");

    cluster.imported("invoices", cancelled(OLD, 1, ""), OLD.row(2, "b", ""));
    assertTrue(cluster.resume("invoices", List.of(OLD.value(5))));
    closed(cluster.updating("invoices", OLD.row(3, "c", "")));
  }

  @Test
  void closingNeedsItsFeatureLevel() {
    new RegisterCluster(directory, FeatureLevel.CLOSED_BOOKS - 1)
        .refused(
            RejectionReason.UNKNOWN_FEATURE,
            put("invoices", YEARLY.withClosing(through("2026-12-31"))));
  }
}
