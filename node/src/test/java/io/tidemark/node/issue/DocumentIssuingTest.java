package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestRequests.inSeries;
import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.Limit;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.register.transaction.TransactionStatus.Numbers;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Requests for documents of every kind, through the issuing and transaction services. */
final class DocumentIssuingTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final SequenceRule GAPLESS = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);
  private static final LocalDate TODAY =
      LocalDate.ofInstant(Instant.ofEpochMilli(TestingClock.START_MILLIS), ZoneOffset.UTC);

  private final TestingNode node = new TestingNode();
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final TransactionService transactions =
      new TransactionService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          node.context.shares(),
          node.context.disk(),
          node.context.printing(),
          new SplitMixBits(1),
          request -> issue(request).orThrow());

  DocumentIssuingTest() {
    issuing.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
  }

  @ParameterizedTest
  @EnumSource(value = Kind.class, names = "SEQUENCE", mode = EnumSource.Mode.EXCLUDE)
  void aRefOfAnyKindKeepsItsId(Kind kind) {
    node.put("n", NamespaceRule.of(kind));

    String first = id(byRef("a"));

    assertEquals(first, id(byRef("a")));
    assertNotEquals(first, id(byRef("b")));
  }

  @Test
  void aCancelledRefKeepsItsIdAndSaysSo() {
    node.put("n", NamespaceRule.of(Kind.UUID7));
    String first = id(byRef("a"));

    node.outcomeOf(
        new IdempotentCommand.CancelRef(new NamespaceName("n"), RefKey.hashOf("a"), "refunded"));

    IssuedIds again = success(() -> issue(byRef("a")));
    assertEquals(List.of(first), again.ids());
    assertTrue(again.cancelled());
  }

  @Test
  void anUnknownOutcomeStaysUnknownIfTheNodeThenFailsToCatchUp() {
    node.put("n", GAPLESS.withTemplate("{seq:4}", Reset.NONE, "UTC"));
    var outdated = node.live(new NamespaceKey(TenantId.DEFAULT, new NamespaceName("n")));
    node.put("n", GAPLESS.withTemplate("{seq:6}", Reset.NONE, "UTC"));
    issuing.open(new IdGenerators(node.context, _ -> outdated, TestingClock.START_MILLIS));
    node.log.next(FakeLog.Fate.LOSE_ENTRY);
    node.log.reads(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.CHANGE_MILLIS_MAX));
      return new ReplicatedLog.ReadPoint.Unreachable("no quorum");
    });

    assertEquals(Problem.Effect.UNKNOWN, problem(dated("a", TODAY)).effect());
  }

  @Test
  void eachSeriesCountsOnItsOwn() {
    node.put("n", GAPLESS.withTemplate("INV-{series}-{seq:3}", Reset.NONE, "UTC"));

    assertEquals("INV-a-001", id(inSeries(byRef("1"), "a")));
    assertEquals("INV-A-001", id(inSeries(byRef("2"), "A")));
    assertEquals("INV-a-002", id(inSeries(byRef("3"), "a")));
    assertEquals(Problem.Code.REF_CONFLICT, code(inSeries(byRef("1"), "b")));
    assertEquals(Problem.Code.SERIES_INVALID, code(byRef("4")));
    assertEquals(Problem.Code.SERIES_INVALID, code(inSeries(byRef("4"), "a b")));
  }

  @Test
  void monotonicSeriesCanShareACounterWithoutRefs() {
    node.put(
        "n",
        SequenceRule.DEFAULT
            .withMode(SequenceMode.MONOTONIC)
            .withTemplate("{series}-{seq}", Reset.NONE, "UTC")
            .withNumbering(new Numbering(0, false, SeriesCounter.SHARED)));

    assertEquals("INV-1", id(inSeries(plain(), "INV")));
    assertEquals("CN-2", id(inSeries(plain(), "CN")));
    assertEquals(Problem.Code.SERIES_INVALID, code(plain()));
  }

  @Test
  void aDatedRetryIsReplayedAfterTheTemplateLosesItsDate() {
    node.put("n", SequenceRule.DEFAULT.withTemplate("A{date:yyyy}-{seq}", Reset.NONE, "UTC"));
    IssueRequest request =
        dated("a", LocalDate.of(2020, 3, 9)).withIdempotency(new Idempotency.ByKey("k"));
    String first = id(request);

    node.put("n", SequenceRule.DEFAULT.withTemplate("B{seq}", Reset.NONE, "UTC"));

    assertEquals(first, id(request));
    assertEquals(
        Problem.Code.WRONG_KIND, code(request.withIdempotency(new Idempotency.ByKey("new"))));
  }

  @Test
  void aReplayPrintsTheDateOfItsDocument() {
    node.put("n", GAPLESS.withTemplate("{date:M/yyyy}-{seq}", Reset.NONE, "UTC"));

    assertEquals("3/2020-1", id(dated("a", LocalDate.of(2020, 3, 9))));
    assertEquals("3/2020-1", id(byRef("a")));
    assertEquals("%d/%d-2".formatted(TODAY.getMonthValue(), TODAY.getYear()), id(byRef("b")));
  }

  @ParameterizedTest
  @EnumSource(names = {"RANGE", "MONOTONIC"})
  void idsFromMemoryPrintToday(SequenceMode mode) {
    node.put(
        "n",
        SequenceRule.DEFAULT
            .withMode(mode)
            .withTemplate("{date:yyyy-MM-dd}/{seq}", Reset.YEARLY, "UTC"));

    assertEquals(TODAY + "/1", id(plain()));
  }

  @Test
  void earlyOpensTheNextPeriodOnlyForRequestsThatNameIt() {
    SequenceRule monthly = GAPLESS.withTemplate("{date:yyyy-MM}-{seq}", Reset.MONTHLY, "UTC");
    node.put(
        "n",
        monthly.withNumbering(
            new Numbering(Duration.ofDays(31).toMillis(), false, SeriesCounter.SEPARATE)));
    LocalDate next = TODAY.withDayOfMonth(1).plusMonths(1);

    assertEquals(YearMonth.from(next) + "-1", id(dated("a", next)));
    assertEquals(YearMonth.from(TODAY) + "-1", id(byRef("b")));
    assertEquals(Problem.Code.PERIOD_NOT_OPEN, code(dated("c", next.plusMonths(2))));
  }

  @Test
  void aDateInAPeriodThatIsNotOpenNamesTheSettingThatOpensIt() {
    node.put("n", GAPLESS.withTemplate("{date:yyyy}-{seq}", Reset.YEARLY, "UTC"));

    String past = problem(dated("a", TODAY.minusYears(1))).detail();
    String future = problem(dated("b", TODAY.plusYears(1))).detail();

    assertTrue(past.contains("set \"late\""), past);
    assertTrue(future.contains("\"early\""), future);
  }

  @Test
  void aChronologicalSequenceRefusesAnEarlierDate() {
    node.put("n", GAPLESS.withNumbering(new Numbering(0, true, SeriesCounter.SEPARATE)));
    assertEquals("1", id(byRef("a")));

    assertEquals(Problem.Code.DATE_OUT_OF_ORDER, code(dated("b", TODAY.minusDays(1))));
    assertEquals(Problem.Code.DATE_OUT_OF_ORDER, code(dated("b", TODAY.plusYears(36))));
    assertEquals("2", id(dated("b", TODAY)));
  }

  @Test
  void oldDocumentsKeepTheirTextWhenTheTemplateIsWidened() {
    node.put("n", GAPLESS.withTemplate("INV-{seq:4}", Reset.NONE, "UTC"));
    assertEquals("INV-0001", id(byRef("a")));

    node.put("n", GAPLESS.withTemplate("INV-{seq:6}", Reset.NONE, "UTC"));

    assertEquals("INV-0001", id(byRef("a")));
    assertEquals("INV-000002", id(byRef("b")));
  }

  @Test
  void aTransactionThatReservesNothingIsAUuid7() {
    TransactionStatus opened = open(new Name.ByKey("k"));

    assertEquals(7, UUID.fromString(opened.id()).version());
    assertEquals(opened.id(), open(new Name.ByKey("k")).id());
    assertEquals(
        TransactionState.COMMITTED,
        get(later(() -> transactions.commit(CONTEXT, opened.id(), false, TransactionAttempts.NONE)))
            .state());
    String other = open(new Name.Generated()).id();
    assertEquals(
        TransactionState.VOIDED,
        get(later(() ->
            transactions.voidTransaction(CONTEXT, other, "declined", TransactionAttempts.NONE)))
            .state());
  }

  @Test
  void aTransactionMixesKindsSeriesAndDates() {
    node.put("n", GAPLESS.withTemplate("{series}/{date:yyyy}/{seq}", Reset.NONE, "UTC"));
    node.put("payments", NamespaceRule.of(Kind.ULID));
    Item invoice = new Item(new NamespaceName("n"), 1, false, date(LocalDate.of(2021, 5, 1)), "b");
    Item early = new Item(new NamespaceName("payments"), 1, true);
    Item atCommit = new Item(new NamespaceName("payments"), 2, false);
    TransactionStatus opened = open(new Name.Given("t"), invoice, early, atCommit);

    List<Numbers> numbers =
        get(later(() -> transactions.commit(CONTEXT, "t", false, TransactionAttempts.NONE)))
            .numbers();

    assertEquals(List.of("b/2021/1"), numbers.get(0).ids());
    assertEquals(opened.numbers().get(1), numbers.get(1));
    assertEquals(
        3, numbers.stream().skip(1).flatMap(item -> item.ids().stream()).distinct().count());
    assertEquals(numbers, open(new Name.Given("t"), invoice, early, atCommit).numbers());
  }

  private TransactionStatus open(Name name, Item... items) {
    OpenRequest opening =
        new OpenRequest(name, List.of(items), "", Duration.ofMinutes(1), List.of());
    return get(later(() -> transactions.reserve(CONTEXT, opening)));
  }

  private static IssueRequest plain() {
    return new IssueRequest(
        CONTEXT, new IssueRequest.Source.OfNamespace(new NamespaceName("n")), 1);
  }

  private static IssueRequest byRef(String ref) {
    return plain().withIdempotency(new Idempotency.ByRef(ref));
  }

  private static IssueRequest dated(String ref, LocalDate day) {
    return new IssueRequest(
        CONTEXT, plain().source(), 1, date(day), new Idempotency.ByRef(ref), "");
  }

  private static DocumentDate date(LocalDate day) {
    return new DocumentDate(day, OptionalInt.empty());
  }

  private Result<IssuedIds> issue(IssueRequest request) {
    return issuing.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join();
  }

  private String id(IssueRequest request) {
    return success(() -> issue(request)).ids().getFirst();
  }

  private Problem.Code code(IssueRequest request) {
    return problem(request).code();
  }

  private Problem problem(IssueRequest request) {
    return TestingNode.problem(TestingNode.get(TestingNode.later(() -> issue(request))));
  }

  private static <T> T success(Supplier<Result<T>> call) {
    Result<T> result = TestingNode.get(TestingNode.later(call));
    if (result instanceof Result.Success<T>(T value)) {
      return value;
    }
    throw new AssertionError("request failed: " + result);
  }
}
