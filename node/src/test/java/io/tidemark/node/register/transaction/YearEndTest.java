package io.tidemark.node.register.transaction;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.SplitMixBits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.register.document.DocumentIssuing;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.line.SlicedRead;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dated documents around midnight on 31 December 2026. Each test starts at 23:55. */
final class YearEndTest {

  private static final RequestContext CONTEXT = RequestContext.ofNode();
  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final String NEW_YEAR = "2027-01-01T00:01:00Z";
  private static final SequenceRule YEARLY =
      SequenceRule.DEFAULT
          .withMode(SequenceMode.GAPLESS)
          .withTemplate("{date:yyyy}-{seq:1}", Reset.YEARLY, "UTC");
  private static final SequenceRule CHRONOLOGICAL =
      YEARLY.withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE));

  private final TestingNode node = new TestingNode();
  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final SequencePrinting printing = node.context.printing();
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final GapService gaps = new GapService(commands, node.state, scans, printing);
  private final ImportService imports =
      new ImportService(commands, node.state, node.context.shares(), node.context.disk(), printing);
  private final TransactionService transactions =
      new TransactionService(
          commands,
          node.state,
          node.context.shares(),
          node.context.disk(),
          printing,
          new SplitMixBits(1),
          this::issue);

  YearEndTest() {
    passUntil("2026-12-31T23:55:00Z");
    issuing.open(new IdGenerators(node.context, node::live, node.clock.millis()));
  }

  @Test
  void anAcceptedTransactionCommitsAfterMidnightAndOnlyThenIsTheYearComplete() {
    put(CHRONOLOGICAL);
    number("a", "");
    assertEquals(List.of(), open("dated", "2026-12-31").warnings());
    open("undated", "");
    passUntil(NEW_YEAR);
    assertEquals("2027-1", number("b", ""));

    assertFalse(isComplete(null));
    assertTrue(isComplete(LocalDate.of(2026, 12, 30)));
    assertTrue(open("dated", "2026-12-31").replayed());
    assertRefused(Problem.Code.PERIOD_NOT_OPEN, "\"late\"", () -> open("new", "2026-12-31"));
    assertEquals("2026-2", commit("dated"));
    assertTrue(isComplete(null));
    assertEquals("2027-2", commit("undated"));
  }

  @Test
  void closingCompletesAYearThatLateKeepsOpen() {
    SequenceRule rule = YEARLY.withLate(31 * DAY);
    put(rule);
    passUntil(NEW_YEAR);
    LocalDate november = LocalDate.of(2026, 11, 30);
    node.put(NAME.value(), NamespaceRule.of(rule).withClosing(Closing.of(november)));
    assertTrue(isComplete(november));
    assertFalse(isComplete(null));

    node.put(NAME.value(), NamespaceRule.of(rule).withClosing(Closing.of(november.plusDays(31))));
    assertTrue(isComplete(null));
  }

  @Test
  void removingLateStrandsNoTransaction() {
    put(YEARLY.withLate(31 * DAY));
    passUntil("2027-01-20T12:00:00Z");
    open("t", "2026-12-31");
    put(YEARLY);

    assertFalse(isComplete(null));
    assertEquals("2026-1", commit("t"));
  }

  @Test
  void aTransactionIsFoundBehindManyOthersUntilItExpires() {
    put(YEARLY.withTemplate("{date:yyyy}-{seq}", Reset.YEARLY, "UTC"));
    for (int i = 0; i < SlicedRead.STEP_ROWS; i++) {
      open("other-" + i, "");
    }
    open("t", "2026-12-31");
    passUntil(NEW_YEAR);
    assertFalse(isComplete(null));

    for (int minute = 10; minute < 30; minute++) {
      passUntil("2027-01-01T00:%d:00Z".formatted(minute));
    }
    assertTrue(isComplete(null));
    assertRefused(Problem.Code.TRANSACTION_ENDED, "expired", () -> commit("t"));
  }

  @Test
  void theOldYearKeepsItsLastNumberForTheTransaction() {
    put(YEARLY);
    importRow("2026-8", "2026-12-30");
    open("old", "2026-12-31");
    passUntil(NEW_YEAR);
    open("new", "");
    SequenceRule lower =
        SequenceRule.plain(SequenceMode.GAPLESS, 1, 1, 8, YEARLY.rangeSize())
            .withTemplate(YEARLY.template(), Reset.YEARLY, "UTC");

    Outcome lowering =
        node.outcomeOf(
            TestCommands.putNamespace(NAME, NamespaceRule.of(lower), Precondition.none()));

    assertEquals(RejectionReason.NUMBERS_PROMISED, ((Outcome.Rejected) lowering).reason());
    assertEquals("2026-9", commit("old"));
  }

  @ParameterizedTest
  @CsvSource({"MONOTONIC", "RANGE"})
  void otherModesWarnAtTheOpening(SequenceMode mode) {
    put(YEARLY.withMode(mode));
    assertTrue(open("t", "2026-12-31").warnings().getFirst().contains("closes at 2027-01-01"));
    passUntil(NEW_YEAR);

    assertRefused(Problem.Code.PERIOD_NOT_OPEN, "\"1d\"", () -> commit("t"));
    put(YEARLY.withMode(mode).withLate(DAY));
    assertEquals("2026-1", commit("t"));
  }

  @Test
  void aRefusalAdvisesOnlyChangesThatWork() {
    put(YEARLY);
    assertRefused(Problem.Code.PERIOD_NOT_OPEN, "\"early\"", () -> number("b", "2027-01-01"));
    number("a", "");
    assertTrue(
        problemOf(() -> number("b", "2027-01-01"))
            .detail()
            .endsWith("again from 2027-01-01T00:00:00Z on"));

    passUntil("2027-01-20T12:00:00Z");
    assertRefused(
        Problem.Code.PERIOD_NOT_OPEN, "can't be reopened", () -> number("b", "2025-12-31"));
    assertRefused(Problem.Code.PERIOD_NOT_OPEN, "\"20d\"", () -> number("b", "2026-12-31"));
    put(YEARLY.withLate(20 * DAY));
    assertEquals("2026-2", number("b", "2026-12-31"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-31T23:56:00Z", NEW_YEAR})
  void aMistypedYearIsRefusedWhereverADateIsGiven(String now) {
    put(YEARLY.withNumbering(new Numbering(10 * DAY, true, SeriesCounter.SEPARATE)));
    passUntil(now);

    assertRefused(Problem.Code.DATE_OUT_OF_ORDER, "31 days", () -> number("a", "2027-12-31"));
    assertRefused(Problem.Code.DATE_OUT_OF_ORDER, "31 days", () -> open("t", "2027-12-31"));
    assertRefused(Problem.Code.ID_INVALID, "31 days", () -> importRow("2027-1", "2027-12-31"));
    assertEquals("2027-1", number("a", "2027-02-01"));
  }

  @Test
  void aRetryKeepsItsNumberHoweverFarAheadItIsDated() {
    put(YEARLY);
    passUntil(NEW_YEAR);
    number("a", "2027-12-31");
    importRow("2027-2", "2027-12-31");
    open("t", "2027-12-31");
    commit("t");
    put(CHRONOLOGICAL);

    assertEquals("2027-1", number("a", "2027-12-31"));
    assertEquals(0, importRow("2027-2", "2027-12-31"));
    assertTrue(open("t", "2027-12-31").replayed());
  }

  @Test
  void aDateOutOfOrderNamesTheBlockingDocumentAndARemedyThatWorks() {
    put(CHRONOLOGICAL);
    assertTrue(open("t", "2026-12-30").warnings().getFirst().contains("chronological"));
    number("a", "");
    importRow("2026-2", "2026-12-01");
    passUntil(NEW_YEAR);
    number("typo", "2027-01-21");

    assertRefused(Problem.Code.DATE_OUT_OF_ORDER, "document 2026-1 ", () -> commit("t"));
    assertRefused(Problem.Code.DATE_OUT_OF_ORDER, "document 2027-1 ", () -> open("u", ""));
    assertRefused(Problem.Code.DATE_OUT_OF_ORDER, "document 2027-1 ", () -> number("b", ""));
    put(YEARLY);
    assertEquals("2026-3", commit("t"));
    assertEquals("2027-2", number("b", ""));
    put(CHRONOLOGICAL);
    assertEquals("2027-3", number("c", ""));
  }

  private void put(SequenceRule rule) {
    node.put(NAME.value(), rule);
  }

  private void passUntil(String time) {
    long millis = Instant.parse(time).toEpochMilli();
    node.clock.stepMillis(millis - node.clock.millis());
    node.outcomeOf(new TimeCommand.AcceptStep(millis));
    node.outcomeOf(new IncarnationCommand.ReportClock());
    node.context.periodClock().observe(millis);
  }

  private IssuedIds issue(IssueRequest request) {
    return new DocumentIssuing(issuing, node.state, printing)
        .issue(request, IdIssuing.BlockingRunner.CALLING_THREAD)
        .join()
        .orThrow();
  }

  private String number(String ref, String date) {
    var source = new IssueRequest.Source.OfNamespace(NAME);
    DocumentDate parsed = DocumentDate.parse(date).orElse(null);
    return issue(new IssueRequest(CONTEXT, source, 1, parsed, new Idempotency.ByRef(ref), ""))
        .ids()
        .getFirst();
  }

  private TransactionStatus open(String id, String date) {
    Item item = new Item(NAME, 1, false, DocumentDate.parse(date).orElse(null), "");
    return transactions.reserve(
        CONTEXT,
        new OpenRequest(
            new OpenRequest.Name.Given(id), List.of(item), "", Duration.ofMinutes(15), List.of()));
  }

  private String commit(String id) {
    TransactionStatus status = transactions.commit(CONTEXT, id, false, TransactionAttempts.NONE);
    return status.numbers().getFirst().ids().getFirst();
  }

  private int importRow(String id, String date) {
    var row = new ImportService.Row(id, id, date, ImportRow.State.UNSTATED, "", "", "", null);
    return imports
        .importDocuments(CONTEXT, NAME, List.of(row), false, ImportService.Mode.ADD)
        .imported();
  }

  private boolean isComplete(@Nullable LocalDate to) {
    return gaps.report(CONTEXT, NAME, new GapSelection("2026", null, null, to), 1, Optional.empty())
        .complete();
  }

  private static void assertRefused(Problem.Code code, String text, Executable request) {
    Problem problem = problemOf(request);
    assertEquals(code, problem.code(), problem.detail());
    assertTrue(problem.detail().contains(text), problem.detail());
  }
}
