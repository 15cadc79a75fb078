package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow.State;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an overwrite may reverse or move, and that entries of level 11 are decided as before. */
final class OverwriteRulesTest {

  private static final Line INVOICES = Line.of("invoices");
  private static final Command CANCEL_TRANSACTION =
      new TransactionCommand.Cancel("t", "refunded", IssueScope.UNSTATED);

  @TempDir Path directory;
  private RegisterCluster cluster;

  static Stream<Command> cancellations() {
    return Stream.of(
        new IdempotentCommand.CancelRef(INVOICES.name(), RefKey.hashOf("r"), "refunded"),
        INVOICES.cancel(1, "refunded"),
        CANCEL_TRANSACTION);
  }

  @ParameterizedTest
  @MethodSource("cancellations")
  void cancellingAgainMakesAnImportedCancellationFinalAndChangesNothingElse(Command cancel) {
    importCancelled(FeatureLevel.LATEST, "t");
    Document before = cluster.documents("invoices").getFirst();
    List<GapRecord> gaps = cluster.records(GapRecord.TABLE);
    List<EventRecord> events = cluster.records(EventRecord.TABLE);

    accept(cancel);

    Document after = cluster.documents("invoices").getFirst();
    assertEquals("imported", after.reason());
    assertEquals(before.cancellation().millis(), after.cancellation().millis());
    assertEquals(gaps, cluster.records(GapRecord.TABLE));
    assertEquals(events, cluster.records(EventRecord.TABLE));
    assertConflict("state", overwriting(row(1, "", State.ISSUED)));
  }

  @ParameterizedTest
  @MethodSource("cancellations")
  void cancellingAgainAtLevelElevenConfirmsNothing(Command cancel) {
    importCancelled(11, "t");

    accept(cancel);
    accept(new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST));

    accept(overwriting(row(1, "", State.ISSUED)));
    assertFalse(cluster.documents("invoices").getFirst().cancelled());
  }

  @Test
  void aCancellationThatWasImportedAtLevelSixCanBeConfirmed() {
    importCancelled(6, "");
    accept(new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST));

    accept(INVOICES.cancel(1, ""));

    assertConflict("state", overwriting(row(1, "", State.ISSUED)));
  }

  @Test
  void importingACancellationAgainConfirmsNothing() {
    importCancelled(FeatureLevel.LATEST, "t");

    accept(cluster.updating("invoices", row(1, "t", State.CANCELLED)));
    accept(overwriting(new ImportRow(INVOICES.value(1), 0, "", "t", State.CANCELLED, "other")));

    accept(overwriting(row(1, "", State.ISSUED)));
    assertFalse(cluster.documents("invoices").getFirst().cancelled());
  }

  @Test
  void aConfirmationOutlastsAnotherReason() {
    importCancelled(FeatureLevel.LATEST, "");
    accept(INVOICES.cancel(1, ""));

    accept(overwriting(new ImportRow(INVOICES.value(1), 0, "", "", State.CANCELLED, "other")));

    assertConflict("state", overwriting(row(1, "", State.ISSUED)));
  }

  @Test
  void noFurtherRowCommitsATransactionWhoseCancellationIsConfirmed() {
    importCancelled(FeatureLevel.LATEST, "t");
    accept(CANCEL_TRANSACTION);

    cluster.imported("invoices", row(2, "t", State.CANCELLED));

    assertConflict(
        "transaction", cluster.importing("invoices", List.of(row(3, "t", State.ISSUED))));
    assertConflict("state", overwriting(row(2, "", State.ISSUED)));
  }

  @Test
  void confirmingOneDocumentLeavesTheOthersOfItsTransactionReversible() {
    importCancelled(FeatureLevel.LATEST, "t");
    cluster.imported("invoices", row(2, "t", State.CANCELLED));

    accept(INVOICES.cancel(1, ""));

    accept(overwriting(row(2, "", State.ISSUED)));
    assertEquals(
        List.of(true, false),
        cluster.documents("invoices").stream().map(Document::cancelled).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDateCannotPassAnUndecidedNumberInEitherDirection(boolean restored) {
    formChronological(FeatureLevel.LATEST);
    cluster.imported("invoices", dated(1, 5));
    openEarly("t", 8);
    cluster.imported("invoices", dated(3, 11));
    if (restored) {
      cluster.backUp();
      cluster.restore(10, List.of());
    }

    assertConflict("date", overwriting(dated(1, 9)));
    assertConflict("date", overwriting(dated(3, 7)));
    accept(overwriting(dated(1, 8), dated(3, 8)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVoidedOrExpiredNumberNeitherLimitsNorBlocksADate(boolean expired) {
    formChronological(FeatureLevel.LATEST);
    cluster.imported("invoices", dated(1, 25));
    openEarly("t", 25);
    if (expired) {
      cluster.pass(55_000);
    } else {
      accept(voiding("t"));
    }

    accept(overwriting(dated(1, 26)));
    accept(overwriting(dated(1, 5)));

    assertEquals(day(5), lastDay());
  }

  @ParameterizedTest
  @ValueSource(ints = {99, 100})
  void aLongRunOfVoidedNumbersLetsNoDatePass(int voided) {
    long after = separateByVoidedNumbers(FeatureLevel.LATEST, voided);

    assertConflict("date", overwriting(dated(1, 12)));
    assertConflict("date", overwriting(dated(after, 4)));
    accept(overwriting(dated(1, 4), dated(after, 12)));
  }

  @Test
  void atLevelElevenALongRunOfVoidedNumbersHidesTheNeighbour() {
    separateByVoidedNumbers(11, 100);

    accept(overwriting(dated(1, 12)));
  }

  @Test
  void aLongRunOfDocumentsWithoutDatesCanBeDatedInParts() {
    formChronological(FeatureLevel.LATEST);
    cluster.imported(
        "invoices",
        LongStream.rangeClosed(1, 150)
            .mapToObj(value -> stated(value, "", DocumentDetails.UNKNOWN_DATE))
            .toArray(ImportRow[]::new));

    accept(overwriting(stated(1, "", day(5))));
  }

  @Test
  void anOpenLastNumberKeepsItsDateAsTheLastDay() {
    formChronological(FeatureLevel.LATEST);
    cluster.imported("invoices", dated(1, 20));
    openEarly("t", 25);

    accept(overwriting(dated(1, 5)));

    assertEquals(day(25), lastDay());
  }

  @Test
  void aDocumentWithoutADateHidesNoNeighbour() {
    formChronological(FeatureLevel.LATEST);
    cluster.imported(
        "invoices", dated(1, 5), stated(2, "", DocumentDetails.UNKNOWN_DATE), dated(3, 11));

    assertConflict("date", overwriting(dated(1, 12)));
    assertConflict("date", overwriting(dated(3, 4)));
  }

  @Test
  void correctingAnEarlierDocumentThatWasOutOfOrderUnblocksTheLine() {
    formChronological(FeatureLevel.LATEST);
    cluster.imported("invoices", dated(1, 25), dated(2, 8));

    accept(overwriting(dated(1, 5)));

    assertEquals(day(8), lastDay());
  }

  @Test
  void atLevelElevenEarlyNumbersLimitNoDateAndKeepTheLastDay() {
    formChronological(11);
    cluster.imported("invoices", dated(1, 5));
    openEarly("t", 8);

    accept(overwriting(dated(1, 9)));
    accept(voiding("t"));
    accept(overwriting(dated(1, 5)));

    assertEquals(day(9), lastDay());
  }

  private void importCancelled(int level, String transaction) {
    cluster = new RegisterCluster(directory, level);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
    String reason = level < FeatureLevel.IMPORT_UPDATES ? "" : "imported";
    cluster.imported(
        "invoices", new ImportRow(INVOICES.value(1), 0, "r", transaction, State.CANCELLED, reason));
    cluster.pass(5_000);
  }

  private void formChronological(int level) {
    cluster = new RegisterCluster(directory, level);
    cluster.create(
        "invoices",
        NamespaceRule.of(
            RegisterCluster.GAPLESS.withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE))));
  }

  /** Returns the number of a document of the 11th. The first document is of the 5th. */
  private long separateByVoidedNumbers(int level, int voided) {
    formChronological(level);
    cluster.imported("invoices", dated(1, 5));
    for (int i = 0; i < voided; i++) {
      openEarly("t" + i, 8);
      accept(voiding("t" + i));
    }
    long after = voided + 2L;
    cluster.imported("invoices", dated(after, 11));
    return after;
  }

  private void openEarly(String id, int day) {
    var place =
        new TransactionCommand.Place(
            INVOICES.label(),
            INVOICES.period(),
            new DocumentDetails("", day(day)),
            true,
            List.of());
    accept(
        TestCommands.openTransaction(
            id,
            List.of(new TransactionCommand.Wanted(INVOICES.name(), 1, true, place)),
            "",
            50_000));
  }

  private static Command voiding(String id) {
    return TestCommands.voidTransaction(id, "");
  }

  private Command overwriting(ImportRow... rows) {
    return new RegisterCommand.Import(
        INVOICES.name(),
        cluster.namespace("invoices").generation(),
        List.of(rows),
        true,
        IssueScope.UNSTATED,
        true);
  }

  private void accept(Command command) {
    Outcome outcome = cluster.propose(command);
    assertFalse(outcome instanceof Rejected, outcome::toString);
  }

  private void assertConflict(String field, Command command) {
    assertEquals(
        "documents[0]." + field,
        cluster.granted(Rejected.class, command).faults().getFirst().field());
  }

  private String lastDay() {
    return cluster.records(LineRecord.TABLE).getFirst().lastDay();
  }

  private static ImportRow row(long value, String transaction, State state) {
    return new ImportRow(INVOICES.value(value), 0, "", transaction, state, "");
  }

  private static ImportRow dated(long value, int day) {
    return stated(value, day(day), day(day));
  }

  private static ImportRow stated(long value, String printed, String stated) {
    DocumentDetails details = new DocumentDetails("", printed).withStatedDate(stated);
    return new ImportRow(
        new ForeignValue(INVOICES.label(), INVOICES.period(), value, details),
        0,
        "",
        "",
        State.UNSTATED,
        "");
  }

  private static String day(int day) {
    return "2027-01-%02d".formatted(day);
  }
}
