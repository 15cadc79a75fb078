package io.tidemark.node.register.document;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.register.document.DocumentService.Document;
import io.tidemark.node.register.document.DocumentService.Filter;
import io.tidemark.node.register.document.DocumentService.Page;
import io.tidemark.node.register.document.DocumentService.State;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.gap.GapService.Gap;
import io.tidemark.node.register.gap.GapService.Report;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class DocumentServiceTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);
  private static final SequenceRule PLAIN = GAPLESS.withTemplate("{seq:3}", Reset.NONE, "UTC");
  private static final SequenceRule SERIES =
      GAPLESS.withTemplate("{series}/{seq:3}", Reset.NONE, "UTC");

  /** Its clock starts at midnight UTC on 1 January 2026. */
  private final TestingNode node = new TestingNode();

  private final ClientCommands commands = new ClientCommands(node.proposer, node.leaderTracker);
  private final DocumentService service =
      new DocumentService(commands, node.state, node.context.printing());
  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final GapService gaps =
      new GapService(commands, node.state, scans, node.context.printing());

  DocumentServiceTest() {
    node.setFeatureLevel(FeatureLevel.REGISTER);
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  private static <T> Code refused(Supplier<T> call) {
    return problemOf(call::get).code();
  }

  private void apply(Command command) {
    Outcome outcome = node.outcomeOf(command);
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }

  private void record(
      NamespaceRecord namespace, String year, long value, String series, String date) {
    SequenceRule rule = namespace.sequenceAt(0);
    PeriodSpan span =
        year.isEmpty()
            ? PeriodSpan.ENDLESS
            : PeriodCalendar.of(rule)
                .orElseThrow()
                .spanOf(Period.parse(rule.recurrence(), year).orElseThrow());
    ForeignValue number =
        new ForeignValue(span.label(), span.proposed(), value, new DocumentDetails(series, date));
    ImportRow row =
        new ImportRow(number, 0, year + series + "r" + value, "", ImportRow.State.UNSTATED, "");
    apply(
        new RegisterCommand.Import(
            NAME, namespace.generation(), List.of(row), false, IssueScope.UNSTATED, false));
  }

  private Page page(Filter filter, int limit, Optional<String> token) {
    return granted(() -> service.list(CONTEXT, NAME, filter, limit, token));
  }

  /** Lists in pages of two. */
  private List<Document> list(Filter filter) {
    List<Document> all = new ArrayList<>();
    Optional<String> token = Optional.empty();
    do {
      Page page = page(filter, 2, token);
      assertTrue(page.documents().size() <= 2);
      all.addAll(page.documents());
      token = page.nextPageToken();
    } while (token.isPresent());
    return all;
  }

  private List<String> ids(Filter filter) {
    return list(filter).stream().map(Document::id).toList();
  }

  private Report report(Optional<String> series) {
    return gaps.report(
        CONTEXT,
        NAME,
        new GapSelection(null, series.orElse(null), null, null),
        10,
        Optional.empty());
  }

  private static List<String> spans(Report report) {
    return report.gaps().stream()
        .map(gap -> gap.first() + " " + gap.last() + " " + gap.cause())
        .toList();
  }

  @Test
  void pagesContinueInsideTheNumbersOfATransaction() {
    NamespaceRecord namespace = node.put("invoices", PLAIN);
    record(namespace, "", 1, "", "");
    TransactionService transactions =
        new TransactionService(
            commands,
            node.state,
            node.context.shares(),
            node.context.disk(),
            node.context.printing(),
            () -> 1,
            _ -> fail("only sequences are used"));
    OpenRequest request =
        new OpenRequest(
            new Name.Given("t"),
            List.of(new Item(NAME, 4, false)),
            "",
            Duration.ofMinutes(1),
            List.of());
    granted(() -> transactions.reserve(CONTEXT, request));
    assertEquals(List.of("001"), ids(Filter.ALL));
    granted(() -> transactions.commit(CONTEXT, "t", false, TransactionAttempts.NONE));
    record(namespace, "", 6, "", "");
    assertEquals(List.of("001", "002", "003", "004", "005", "006"), ids(Filter.ALL));
    Document numbered = list(Filter.ALL).get(3);
    assertEquals("t", numbered.transaction());
    assertEquals("shop", numbered.by());
  }

  @Test
  void aDocumentWithoutADateHasTheDayOfItsIssueWithinItsPeriod() {
    NamespaceRecord namespace =
        node.put(
            "invoices",
            GAPLESS.withTemplate("{date:yyyy}-{seq:1+}", Reset.YEARLY, "America/New_York"));
    record(namespace, "2024", 1, "", "");
    record(namespace, "2025", 1, "", "2025-03-01");
    record(namespace, "2025", 2, "", "2025-03-31");
    record(namespace, "2025", 3, "", "");
    assertEquals(
        List.of("2024-12-31", "2025-03-01", "2025-03-31", "2025-12-31"),
        list(Filter.ALL).stream().map(document -> String.valueOf(document.date())).toList());
    assertEquals(
        List.of("2025-1", "2025-2"),
        ids(
            new Filter(
                null, null, null, LocalDate.of(2025, 3, 1), LocalDate.of(2025, 3, 31), false)));
    assertEquals(List.of("2024-1"), ids(new Filter("2024", null, null, null, null, false)));
  }

  @Test
  void theDayOfIssueIsInTheZoneOfTheRule() {
    SequenceRule rule =
        GAPLESS.withTemplate("{date:yyyy}-{seq:3}", Reset.YEARLY, "America/New_York");
    NamespaceRecord namespace = node.put("invoices", rule);
    node.clock.stepMillis(Duration.ofDays(2).toMillis());
    node.ticker.advanceMillis(Duration.ofDays(2).toMillis());
    record(namespace, "2026", 1, "", "");
    Document found = granted(() -> service.find(CONTEXT, NAME, "2026r1"));
    assertEquals(LocalDate.of(2026, 1, 3), LocalDate.ofInstant(found.issued(), ZoneOffset.UTC));
    assertEquals("2026-01-02", String.valueOf(found.date()));
  }

  @Test
  void aPageEndsAfterBoundedWorkEvenIfNothingMatches() {
    NamespaceRecord namespace =
        node.put("invoices", PLAIN.withTemplate("{seq}", Reset.NONE, "UTC"));
    List<ImportRow> rows =
        LongStream.rangeClosed(1, PageCollector.SCANNED_MAX + 1)
            .mapToObj(value ->
                new ImportRow(
                    new ForeignValue(
                        PeriodLabel.NONE, TimeWindow.EMPTY, value, DocumentDetails.NONE),
                    0,
                    "r" + value,
                    "",
                    ImportRow.State.UNSTATED,
                    ""))
            .toList();
    rows.stream()
        .gather(Gatherers.windowFixed(RegisterCommand.Import.ROWS_MAX))
        .forEach(batch ->
            apply(
                new RegisterCommand.Import(
                    NAME, namespace.generation(), batch, false, IssueScope.UNSTATED, false)));
    Document last = granted(() -> service.cancel(CONTEXT, NAME, "r" + rows.size(), ""));
    Filter cancelled = new Filter(null, null, State.CANCELLED, null, null, false);
    Page first = page(cancelled, 10, Optional.empty());
    assertEquals(List.of(), first.documents());
    assertEquals(
        new Page(List.of(last), Optional.empty()), page(cancelled, 10, first.nextPageToken()));
  }

  @Test
  void cancellingIsRepeatableAndEveryValueIsAccountedFor() {
    NamespaceRecord namespace = node.put("invoices", PLAIN);
    apply(
        new LineCommand.SkipValues(
            NAME,
            namespace.generation(),
            "",
            PeriodLabel.NONE,
            TimeWindow.EMPTY,
            11,
            GapRecord.Cause.EXTERNAL,
            ""));
    record(namespace, "", 11, "", "");
    record(namespace, "", 14, "", "");
    Document cancelled = granted(() -> service.cancel(CONTEXT, NAME, "r11", "typo"));
    assertEquals(State.CANCELLED, cancelled.state());
    assertEquals(cancelled, granted(() -> service.cancel(CONTEXT, NAME, "r11", "again")));
    assertEquals(cancelled, granted(() -> service.find(CONTEXT, NAME, "r11")));
    assertEquals(List.of("014"), ids(new Filter(null, null, State.ISSUED, null, null, false)));

    Report report = granted(() -> report(Optional.empty()));
    assertEquals(
        List.of("001 010 external", "011 011 cancelled", "012 013 not_imported"), spans(report));
    assertEquals("typo", report.gaps().get(1).reason());
    assertEquals(List.of(0L, 10L, 11L), report.gaps().stream().map(Gap::offset).toList());
    assertEquals(
        List.of(1L, 1L, 2L, 10L),
        List.of(report.issued(), report.explained(), report.unexplained(), report.external()));
  }

  @Test
  void otherKindsOfIdAreFoundListedAndCancelled() {
    node.put("invoices", NamespaceRule.of(Kind.UUID7));
    List<String> ids =
        List.of("019b76da-a800-7000-8000-000000000002", "019b76da-a800-7000-8000-000000000001");
    apply(new IdempotentCommand.BindId("a", NAME, ids.get(0), null));
    apply(new IdempotentCommand.BindId("b", NAME, ids.get(1), null));
    service.erase(CONTEXT, NAME, "a");
    Document cancelled = granted(() -> service.cancel(CONTEXT, NAME, "a", ""));
    assertEquals(List.of("a", ids.getFirst()), List.of(cancelled.ref(), cancelled.id()));
    assertTrue(cancelled.value().isEmpty());
    assertEquals(ids, ids(Filter.ALL));
    assertEquals(List.of("", "b"), list(Filter.ALL).stream().map(Document::ref).toList());
  }

  @Test
  void seriesWithTheirOwnCountersAreReportedOneByOne() {
    NamespaceRecord namespace = node.put("invoices", SERIES);
    record(namespace, "", 1, "B", "");
    record(namespace, "", 3, "A", "");
    record(namespace, "", 2, "B", "");
    assertEquals(List.of("B/001", "A/003", "B/002"), ids(Filter.ALL));
    assertEquals(List.of("B/001", "B/002"), ids(new Filter(null, "B", null, null, null, false)));
    assertEquals(3, granted(() -> report(Optional.empty())).issued());
    assertEquals(
        List.of("A/001 A/002 not_imported"), spans(granted(() -> report(Optional.of("A")))));
    assertEquals(2, granted(() -> report(Optional.of("B"))).issued());
    assertEquals(Code.SERIES_INVALID, refused(() -> report(Optional.of("unused"))));
  }

  @Test
  void onASharedCounterASeriesSelectsItsOwnGapsAndThoseOfNoSeries() {
    NamespaceRecord namespace =
        node.put("invoices", SERIES.withNumbering(new Numbering(0, false, SeriesCounter.SHARED)));
    record(namespace, "", 2, "A", "");
    record(namespace, "", 3, "B", "");
    granted(() -> service.cancel(CONTEXT, NAME, "Ar2", ""));
    granted(() -> service.cancel(CONTEXT, NAME, "Br3", ""));
    assertEquals(3, granted(() -> report(Optional.empty())).gaps().size());
    assertEquals(
        List.of("*/001 */001 not_imported", "B/003 B/003 cancelled"),
        spans(granted(() -> report(Optional.of("B")))));
  }

  @Test
  void cancellingByIdSaysThatTheRefIsNeeded() {
    record(node.put("invoices", PLAIN), "", 1, "", "");

    String detail = problemOf(() -> service.cancel(CONTEXT, NAME, "1", "")).detail();

    assertTrue(detail.contains("no document with the ref '1'; give the ref"), detail);
  }

  @Test
  void invalidRequestsAreRefused() {
    record(node.put("invoices", PLAIN), "", 1, "", "");
    Optional<String> none = Optional.empty();
    assertEquals(Code.REF_NOT_FOUND, refused(() -> service.cancel(CONTEXT, NAME, "x", "")));
    assertEquals(
        Code.WRONG_KIND,
        refused(() ->
            service.list(
                CONTEXT, NAME, new Filter("2026", null, null, null, null, false), 1, none)));
    assertEquals(
        Code.SERIES_INVALID,
        refused(() ->
            service.list(CONTEXT, NAME, new Filter(null, "A", null, null, null, false), 1, none)));
    assertEquals(
        Code.PAGE_TOKEN_INVALID,
        refused(() -> service.list(CONTEXT, NAME, Filter.ALL, 1, Optional.of("x"))));
    assertEquals(List.of(), node.log.submitted(IdempotentCommand.CancelRef.class));
  }

  @Test
  void aDamagedPageTokenIsRefusedOrNamesSomePosition() {
    Random random = new Random(7);
    PageToken token = new PageToken(new Position(new PeriodLabel("2026-W03"), 17), 3, true);
    assertEquals(Optional.of(token), PageToken.parse(token.text()));
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(token.text());
      text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(200));
      PageToken.parse(text.toString())
          .ifPresent(parsed -> assertEquals(Optional.of(parsed), PageToken.parse(parsed.text())));
    }
  }
}
