package io.tidemark.core.series;

import static io.tidemark.core.series.SeriesCommand.IfPresent.KEEP;
import static io.tidemark.core.series.SeriesCommand.IfPresent.RAISE;
import static io.tidemark.core.series.SeriesCommand.IfPresent.REFUSE;
import static io.tidemark.core.series.TestSeries.CHATS;
import static io.tidemark.core.series.TestSeries.RULE;
import static io.tidemark.core.series.TestSeries.assertTaken;
import static io.tidemark.core.series.TestSeries.byKey;
import static io.tidemark.core.series.TestSeries.delete;
import static io.tidemark.core.series.TestSeries.put;
import static io.tidemark.core.series.TestSeries.raise;
import static io.tidemark.core.series.TestSeries.rule;
import static io.tidemark.core.series.TestSeries.seed;
import static io.tidemark.core.series.TestSeries.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.series.SeriesCommand.Last;
import io.tidemark.core.series.SeriesOutcome.Deleted;
import io.tidemark.core.series.SeriesOutcome.Seeded;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SeriesRulesTest {

  private static final String SECRET = "ann-and-bob";

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final NamespaceRecord chats = n1.put("chats", RULE);

  @Test
  void eachSeriesCountsByItselfAndARepeatedNameGetsConsecutiveValues() {
    n1.put("chats", rule(10, 5, 1_000));

    assertTaken(n1.propose(take("a")), 10);
    assertTaken(n2.propose(take(2, "a", "b", "a")), 15, 20, 10, 15, 25, 30);
    assertTaken(n1.propose(take("b", "a", "A")), 20, 35, 10);
  }

  @Test
  void theCommandsOfOneEntrySeeEachOther() {
    List<Reply> replies =
        cluster.apply(
            Stream.of(take("a"), take("a", "b"), delete("a"), take("a"))
                .map(command -> n1.envelope(cluster.nextNonce(), command))
                .toList());

    assertTaken(replies.get(1).outcome(), 2, 1);
    assertTaken(replies.get(3).outcome(), 3);
  }

  @Test
  void aRetryGetsTheSameValuesAndChangesNothing() {
    long nonce = cluster.nextNonce();
    Command command = take(2, "a", "b", "a");
    assertTaken(n1.propose(nonce, command), 1, 2, 1, 2, 3, 4);
    Map<String, String> before = cluster.dump();

    assertTaken(n1.propose(nonce, command), 1, 2, 1, 2, 3, 4);

    assertEquals(before, cluster.dump());
    assertTaken(n2.propose(nonce, command), 5, 6, 3, 4, 7, 8);
  }

  static Stream<Arguments> overtakers() {
    return Stream.of(
        Arguments.of(take("b"), 3),
        Arguments.of(byKey("k", take("b")), 3),
        Arguments.of(raise("b", 7), 7),
        Arguments.of(seed("b", 6, RAISE), 7),
        Arguments.of(delete("b"), 2));
  }

  @ParameterizedTest
  @MethodSource("overtakers")
  void aRetryThatWasOvertakenInOneSeriesTakesNewValuesOfAll(Command overtaker, long next) {
    long nonce = cluster.nextNonce();
    n1.propose(nonce, take("a", "b"));
    n2.propose(overtaker);

    assertTaken(n1.propose(nonce, take("a", "b")), 2, next);
  }

  @Test
  void anIdempotencyKeyReplaysAfterOtherRequestsAndADeletion() {
    assertTaken(n1.propose(byKey("k", take("a", "b"))), 1, 1);
    n1.propose(take("a"));
    n1.propose(delete("b"));

    assertTaken(n2.propose(byKey("k", take("a", "b"))), 1, 1);
    assertEquals(OptionalLong.empty(), last("b"));
    refused(RejectionReason.KEY_REUSED, byKey("k", take("b", "a")));
    assertTaken(n1.propose(take("a", "b")), 3, 2);
  }

  @Test
  void aKeyCountsOnceForEachHundredSeriesUntilItExpires() {
    n1.propose(byKey("few", take(names(100))));
    n1.propose(byKey("many", take(names(1_000))));
    n1.propose(byKey("some", take(names(101))));
    assertEquals(13L, cluster.store.<Long>read(IdempotencyCount::of));
    n1.propose(new LimitCommand.SetLimits(0, 0, 13, false));
    refused(RejectionReason.LIMIT_REACHED, byKey("more", take("a")));

    cluster.serveMoreThan(IdempotencyRecord.KEPT_MILLIS + 3_600_000);

    assertEquals(0L, cluster.store.<Long>read(IdempotencyCount::of));
    assertEquals(0L, cluster.store.<Long>read(view -> view.table(IdempotencyIndex.TENANTS).rows()));
  }

  @Test
  void aHeavyKeyDeletesMoreExpiredRecordsThanItAdds() {
    for (int i = 0; i < 40; i++) {
      n1.propose(byKey("old" + i, take("a")));
    }
    cluster.corrupt(tables ->
        tables
            .table(AgeRecord.TABLE)
            .put(OneRow.KEY, new AgeRecord(-2 * IdempotencyRecord.KEPT_MILLIS)));

    n1.propose(byKey("new", take(names(1_000))));

    assertEquals(20L, cluster.store.<Long>read(IdempotencyCount::of));
  }

  @Test
  void aDeletedSeriesContinuesAndNoSeedGoesBelowItsMark() {
    n1.propose(take(5, "a"));
    long nonce = cluster.nextNonce();
    assertEquals(new Deleted(1), n1.propose(nonce, delete("a", "a", "absent")));
    assertEquals(new Deleted(1), n1.propose(nonce, delete("a", "a", "absent")));
    assertEquals(new Deleted(0), n1.propose(delete("a")));
    assertEquals(OptionalLong.empty(), last("a"));

    refused(RejectionReason.MARK_NOT_RAISED, seed("a", 4, RAISE));
    refused(RejectionReason.MARK_NOT_RAISED, raise("a", 6));
    assertEquals(
        new Seeded(0, 0), n1.propose(seed("a", 5, KEEP)), "5 is not the caller's own number");
    assertTaken(n1.propose(take("a")), 6);
    n1.propose(delete("a"));
    assertEquals(new Seeded(0, 0), n1.propose(seed("a", 0, KEEP)));
    assertEquals(OptionalLong.of(6), last("a"));
  }

  @Test
  void aSeedCreatesOnceAndRaisesOnlyIfItMay() {
    long nonce = cluster.nextNonce();
    assertEquals(new Seeded(1, 0), n1.propose(nonce, seed("a", 40, KEEP)));
    assertEquals(new Seeded(1, 0), n1.propose(nonce, seed("a", 40, KEEP)));
    assertEquals(new Seeded(0, 0), n2.propose(seed("a", 90, KEEP)));
    assertEquals(new Seeded(0, 0), n2.propose(seed("a", 40, REFUSE)));
    refused(RejectionReason.PRECONDITION_FAILED, seed("a", 50, REFUSE));
    refused(RejectionReason.MARK_NOT_RAISED, seed("a", 39, RAISE));

    nonce = cluster.nextNonce();
    assertEquals(new Seeded(0, 1), n1.propose(nonce, seed("a", 50, RAISE)));
    assertInstanceOf(Seeded.class, n1.propose(nonce, seed("a", 50, RAISE)));
    refused(RejectionReason.MARK_NOT_RAISED, seed("a", 50, RAISE));
    assertTaken(n1.propose(take("a")), 51);
  }

  @Test
  void aRaiseRoundsUpToTheStepAndOnlyItsRetryRepeatsIt() {
    n1.put("chats", rule(10, 5, 1_000));
    long nonce = cluster.nextNonce();

    assertEquals(new LineOutcome.HighWaterMarkRaised(10, 25), n1.propose(nonce, raise("a", 21)));
    assertEquals(new LineOutcome.HighWaterMarkRaised(25, 25), n1.propose(nonce, raise("a", 21)));
    refused(RejectionReason.MARK_NOT_RAISED, raise("a", 21));
    assertTaken(n1.propose(take("a")), 25);
  }

  @Test
  void aCommandIsAllOrNothing() {
    n1.put("chats", rule(1, 1, 3));
    n1.propose(take(3, "full"));

    refused(RejectionReason.SEQUENCE_EXHAUSTED, take("new", "full"));
    refused(RejectionReason.SEQUENCE_EXHAUSTED, take(2, "new", "new"));
    refused(
        RejectionReason.MARK_NOT_RAISED,
        new SeriesCommand.Seed(CHATS, List.of(new Last("new", 1), new Last("full", 1)), RAISE));
    n1.put("chats", rule(1, 1, 4));
    assertTaken(n1.propose(take("new", "full")), 1, 4);
  }

  @Test
  void theLastValueOfTheLargestStepDoesNotOverflow() {
    long max = SequenceRule.VALUE_MAX;
    n1.put("chats", rule(max - SequenceRule.STEP_MAX, SequenceRule.STEP_MAX, max));
    n1.granted(Seeded.class, seed("a", max - 1, RAISE));

    assertTaken(n1.propose(take("a")), max);
    refused(RejectionReason.SEQUENCE_EXHAUSTED, take("a"));
    refused(
        RejectionReason.SEQUENCE_EXHAUSTED, take((int) SequenceRule.RANGE_SIZE_MAX, names(1_000)));
  }

  @Test
  void badInputTakesNothing() {
    refused(RejectionReason.SERIES_INVALID, take(names(1_001)));
    refused(RejectionReason.SERIES_INVALID, take());
    refused(RejectionReason.SERIES_INVALID, take("a", ""));
    refused(RejectionReason.SERIES_INVALID, raise("x".repeat(256), 5));
    refused(RejectionReason.SERIES_INVALID, delete(names(1_001)));
    refused(
        RejectionReason.SERIES_INVALID,
        new SeriesCommand.Seed(CHATS, List.of(new Last("a", 1), new Last("a", 2)), RAISE));
    for (int count : List.of(Integer.MIN_VALUE, 0, Integer.MAX_VALUE)) {
      refused(RejectionReason.BAD_COMMAND, take(count, "a"));
    }
    for (long value : List.of(Long.MIN_VALUE, -1L, Long.MAX_VALUE)) {
      refused(RejectionReason.RULE_INVALID, seed("a", value, RAISE));
      refused(RejectionReason.RULE_INVALID, raise("a", value));
    }
    refused(RejectionReason.BAD_COMMAND, byKey("k", delete("a")));
  }

  @Test
  void atTheLimitANewSeriesIsRefusedAndTheOthersGoOn() {
    n1.propose(new LimitCommand.SetLimits(3, 0, 0, false));
    n1.propose(take("a", "b"));
    refused(RejectionReason.LIMIT_REACHED, take("c", "d"));
    n1.propose(take("c"));
    n1.propose(delete("c"));

    for (Command command :
        List.of(take("a", "d"), byKey("k", take("d")), seed("d", 1, KEEP), raise("d", 5))) {
      Rejected full = refused(RejectionReason.LIMIT_REACHED, command);
      assertTrue(SeriesRules.isFull(full));
      assertTrue(full.detail().contains("PATCH /v1/cluster/limits"), full.detail());
    }
    assertTaken(n1.propose(take("a", "b", "c")), 2, 2, 2);
    n1.propose(new LimitCommand.SetLimits(4, 0, 0, false));
    assertTaken(n1.propose(take("d")), 1);
  }

  static Stream<Command> firstUses() {
    return Stream.of(take("a"), byKey("k", take("a")), seed("a", 0, KEEP), raise("a", 5));
  }

  @ParameterizedTest
  @MethodSource("firstUses")
  void theFirstSeriesFreezesTheRuleAlsoOfADeletedNamespace(Command first) {
    SequenceRule plain = RULE.withNumbering(Numbering.DEFAULT);
    n1.put("chats", plain);
    refused(RejectionReason.SERIES_INVALID, first);
    n1.put("chats", RULE);
    n1.propose(first);
    n1.propose(delete("a"));
    n1.propose(new NamespaceCommand.DeleteNamespace(CHATS, Precondition.none()));

    refused(RejectionReason.RULE_FROZEN, put(plain));
    refused(RejectionReason.RULE_FROZEN, put(RULE.withStart(0)));
    refused(RejectionReason.RULE_FROZEN, put(rule(1, 2, 1_000)));
  }

  @Test
  void aUsedCounterCannotGetSeries() {
    n1.reserve(n1.put("chats", RULE.withNumbering(Numbering.DEFAULT)), 1);

    refused(RejectionReason.RULE_FROZEN, put(RULE));
    refused(RejectionReason.SERIES_INVALID, take("a"));
  }

  @Test
  void aDeletedNamespaceOnlyErasesNamesAndThenContinues() {
    n1.propose(take("a", "b"));
    n1.propose(new NamespaceCommand.DeleteNamespace(CHATS, Precondition.none()));

    firstUses().forEach(command -> refused(RejectionReason.NAMESPACE_NOT_FOUND, command));
    assertEquals(new Deleted(1), n1.propose(delete("a")));
    n1.put("chats", RULE);
    assertTaken(n1.propose(take("a", "b")), 2, 2);
  }

  @Test
  void onlyBareMonotonicNumbersCanBeUnprinted() {
    for (SequenceRule rule :
        List.of(
            RULE.withMode(SequenceMode.RANGE),
            RULE.withMode(SequenceMode.GAPLESS),
            RULE.withTemplate("{series}-{seq}", Reset.NONE, "UTC"),
            RULE.withTemplate(null, Reset.DAILY, "UTC"),
            RULE.withNumbering(new Numbering(0, true, SeriesCounter.UNPRINTED)),
            RULE.withNumbering(
                new Numbering(0, false, SeriesCounter.UNPRINTED, List.of("a"), 0)))) {
      refused(RejectionReason.RULE_INVALID, put(rule));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", SECRET})
  void nothingThatNeedsALineIsAccepted(String series) {
    n1.propose(take(SECRET));
    long generation = chats.generation();
    PeriodLabel none = PeriodLabel.NONE;
    DocumentDetails details = new DocumentDetails(series, "");
    var reserve =
        new LineCommand.ReserveRange(
            CHATS, generation, none, 1, 1, TimeWindow.EMPTY, false, details);
    var place = new TransactionCommand.Place(none, TimeWindow.EMPTY, details, false, List.of());
    ForeignValue value = new ForeignValue(none, TimeWindow.EMPTY, 5, details);
    ImportRow row = new ImportRow(value, 0, "ref", "", ImportRow.State.UNSTATED, "");

    for (Command command :
        List.of(
            reserve,
            TestCommands.increment(CHATS, generation, 1, LineCommand.Route.DIRECT),
            TestCommands.increment(CHATS, generation, 1, LineCommand.Route.LEADER),
            new LineCommand.CreateCounter(
                TestCommands.putNamespace(
                    new NamespaceName("new"),
                    NamespaceRule.of(RULE),
                    new Precondition.AbsentSince(0)),
                1),
            TestCommands.raiseHighWaterMark(CHATS, none, 5),
            new LineCommand.SkipValues(
                CHATS, generation, series, none, TimeWindow.EMPTY, 5, GapRecord.Cause.EXTERNAL, ""),
            byKey("k", reserve),
            new IdempotentCommand.BindRef("ref", reserve),
            new IdempotentCommand.BindId("ref", CHATS, "1", null),
            TestCommands.openTransaction(
                "t", List.of(new TransactionCommand.Wanted(CHATS, 1, true, place)), "", 1_000),
            TestCommands.openTransaction(
                "t", List.of(new TransactionCommand.Wanted(CHATS, 1, false, place)), "", 1_000),
            new RegisterCommand.Import(
                CHATS, generation, List.of(row), false, IssueScope.UNSTATED, false),
            new RegisterCommand.CancelValue(CHATS, series, none, 1, "wrong"),
            new RegisterCommand.CancelId(CHATS, "1", "wrong"),
            new RegisterCommand.ExplainGap(CHATS, series, none, 1, 1, "lost", false))) {
      Map<String, String> before = cluster.dump();
      Outcome outcome = n1.propose(command);
      assertInstanceOf(Rejected.class, outcome, command::toString);
      assertFalse(outcome.toString().contains(SECRET), outcome::toString);
      assertEquals(before, cluster.dump());
    }
    n1.propose(new LineCommand.SealRange(chats.number(), none, 1, 1));
    n1.propose(new RegisterCommand.Resume(CHATS, generation, List.of(value)));
    assertEquals(0L, cluster.store.<Long>read(view -> view.table(LineRecord.TABLE).rows()));
  }

  @Test
  void aNameIsStoredOnlyInItsRowUntilItIsDeleted() {
    n1.put("chats", rule(1, 1, 100));
    String outcomes =
        Stream.of(
                take(SECRET),
                byKey("a", take(SECRET)),
                take(100, SECRET),
                take(SECRET + "x".repeat(255)),
                seed(SECRET, 0, RAISE),
                seed(SECRET, 10, REFUSE),
                seed(SECRET, 10, RAISE),
                raise(SECRET, 1),
                raise(SECRET, 20),
                byKey("b", raise(SECRET, 30)))
            .map(n1::propose)
            .toList()
            .toString();
    assertFalse(outcomes.contains(SECRET), outcomes);
    assertEquals(1, rowsWith(SECRET).size());

    n1.propose(delete(SECRET));
    cluster.passMillis(120_000);

    assertEquals(List.of(), rowsWith(SECRET));
    assertEquals(3, rowsWith("series.raised").size());
    assertEquals(1, rowsWith("series.deleted").size());
  }

  @Test
  void theNumbersOfAMinuteShareOneEvent() {
    n1.propose(take(2, "a", "b"));
    n2.propose(byKey("k", take("c")));
    n2.propose(byKey("k", take("c")));

    cluster.passMillis(120_000);

    List<String> events = rowsWith(".reserved\"");
    assertEquals(1, events.size(), cluster.dump()::toString);
    assertTrue(events.getFirst().contains("\"count\":\"5\""), events::toString);
  }

  @Test
  void anEarlierLevelHasNoUnprintedSeries() {
    cluster.changeFeatureLevel(FeatureLevel.UNPRINTED_SERIES - 1);

    refused(RejectionReason.UNKNOWN_FEATURE, put(RULE));
    refused(RejectionReason.UNKNOWN_FEATURE, delete("a"));
    firstUses().forEach(command -> refused(RejectionReason.UNKNOWN_FEATURE, command));
  }

  private Rejected refused(RejectionReason reason, Command command) {
    return (Rejected) cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }

  private OptionalLong last(String series) {
    return cluster.store.read(view -> {
      SeriesCounters counters = SeriesCounters.of(view, chats);
      return counters.last(counters.get(counters.keyOf(series)));
    });
  }

  private List<String> rowsWith(String text) {
    return cluster.dump().entrySet().stream()
        .map(Object::toString)
        .filter(row -> row.contains(text))
        .toList();
  }

  private static String[] names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "u" + i).toArray(String[]::new);
  }
}
