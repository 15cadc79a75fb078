package io.tidemark.node.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.operate.meter.NamespaceMeters;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class NamespaceWatchTest {
  private static final long NO_MAX = SequenceRule.VALUE_MAX;

  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final TestingNode node = new TestingNode();
  private final AtomicInteger reads = new AtomicInteger();
  private final NamespaceWatch watch =
      new NamespaceWatch(
          new StateReader() {
            @Override
            public <R> R read(Function<? super View, R> query) {
              reads.incrementAndGet();
              return node.log.store().read(query);
            }
          },
          scans,
          node.clock,
          node.ticker);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final NamespaceMeters meters =
      new NamespaceMeters(registry, watch, node.clock, node.ticker);
  private int refs;

  NamespaceWatchTest() {
    node.reportMovesTo(watch);
    assertTrue(watch.refresh());
  }

  private static SequenceRule counter(long start, long max) {
    return SequenceRule.plain(SequenceMode.MONOTONIC, start, 1, max, new RangeSize(1, 1));
  }

  private static SequenceRule invoices(String template, Reset reset) {
    return SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS).withTemplate(template, reset, "UTC");
  }

  private PeriodSpan present(NamespaceRecord namespace) {
    return PeriodCalendar.require(
            namespace.name(), namespace.sequenceAt(namespace.templateVersion()))
        .at(node.clock.millis());
  }

  private void apply(Command command) {
    Outcome outcome = node.outcomeOf(command);
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }

  private void skip(NamespaceRecord namespace, String series, long to) {
    PeriodSpan span = present(namespace);
    apply(
        new LineCommand.SkipValues(
            namespace.name(),
            namespace.generation(),
            series,
            span.label(),
            span.proposed(),
            to,
            GapRecord.Cause.RAISED,
            ""));
  }

  private void issue(NamespaceRecord namespace, String series, int count) {
    PeriodSpan span = present(namespace);
    for (int i = 0; i < count; i++) {
      apply(
          new IdempotentCommand.BindRef(
              "order-" + refs++,
              new LineCommand.ReserveRange(
                  namespace.name(),
                  namespace.generation(),
                  span.label(),
                  1,
                  1,
                  span.proposed(),
                  false,
                  new DocumentDetails(series, ""))));
    }
  }

  /** Moves replicated time, which takes a command, but not the time of the daily scan. */
  private void advance(Duration time) {
    node.clock.stepMillis(time.toMillis());
    node.ticker.advanceMillis(NamespaceWatch.REFRESH_MILLIS);
    node.put("later", NamespaceRule.of(Kind.ULID));
  }

  private List<String> risks() {
    meters.poll(Runnable::run);
    return watch.all().stream()
        .flatMap(namespace -> namespace.risks().stream())
        .map(risk -> (risk.namespace().name() + " " + risk.cause() + " " + risk.line()).strip())
        .sorted()
        .toList();
  }

  private double gauge(String name, String... tags) {
    meters.poll(Runnable::run);
    return registry.get("tidemark." + name).tags(tags).gauge().value();
  }

  @Test
  void aCounterWithoutALimitIsNotJudgedAtEachIncrementUntilItGetsOne() {
    NamespaceRecord chat = node.put("chat", counter(1, NO_MAX));
    assertEquals(List.of(), risks());
    apply(TestCommands.increment(chat.name(), chat.generation(), 1, LineCommand.Route.DIRECT));
    assertEquals(Optional.of(Set.of()), watch.moves().take());

    chat = node.put("chat", counter(1, 100));
    assertEquals(List.of(), risks());
    apply(TestCommands.increment(chat.name(), chat.generation(), 95, LineCommand.Route.DIRECT));

    assertEquals(List.of("chat FEW_VALUES"), risks());
  }

  @Test
  void aSeriesIsReportedBeforeAndAtItsEnd() {
    NamespaceRecord branches = node.put("branches", invoices("{series}-{seq:3}", Reset.NONE));
    issue(branches, "BER", 1);
    skip(branches, "OSL", 998);
    assertEquals(List.of("branches FEW_VALUES series OSL"), risks());

    issue(branches, "OSL", 2);
    assertEquals(List.of("branches EXHAUSTED series OSL"), risks());
    assertEquals(1, gauge("namespaces.blocked", "cause", "exhausted"));
    assertEquals(0, gauge("namespaces.blocked", "cause", "held"));
    assertEquals(0, gauge("sequence.exhaustion.seconds"));

    node.put("branches", invoices("{series}-{seq:3+}", Reset.NONE));
    assertEquals(List.of(), risks());
  }

  @Test
  void aSeriesThatAnotherOneHidIsFoundAmongThousands() {
    NamespaceRecord rooms =
        node.put(
            "rooms", invoices("{series}-{date:yyyyMMdd}-{seq:3}", Reset.DAILY).withLate(day()));
    skip(rooms, "full", 999);
    issue(rooms, "full", 1);
    String first = present(rooms).label().value();
    advance(Duration.ofDays(1));
    for (int i = 0; i < 2_100; i++) {
      skip(rooms, "s" + i, i == 1_234 ? 990 : 5);
    }
    assertEquals(List.of("rooms EXHAUSTED series full, period " + first), risks());

    advance(Duration.ofDays(1));
    String second = risks().getFirst();
    assertTrue(second.startsWith("rooms FEW_VALUES series s1234, period "), second);

    advance(Duration.ofDays(1));
    assertEquals(List.of(), risks());
  }

  private static long day() {
    return Duration.ofDays(1).toMillis();
  }

  @Test
  void theRestIsJudgedAgainstTheWholeOfAWidthOrAnIntegerType() {
    node.put("int", counter(2_100_000_000, Integer.MAX_VALUE));
    node.put("smallint", counter(32_000, Short.MAX_VALUE));
    node.put("width", counter(980_000, NO_MAX).withTemplate("W{seq:6}", Reset.NONE, "UTC"));
    node.put("authorised", counter(980_000, 990_000));
    node.put("half", counter(1_000_000_000, Integer.MAX_VALUE));

    assertEquals(List.of("int FEW_VALUES", "smallint FEW_VALUES", "width FEW_VALUES"), risks());
    assertEquals(0.02, gauge("sequence.left.ratio"), 1e-4);
  }

  @Test
  void aForecastWarnsFromHalfOnAndFadesWithTheDemand() {
    NamespaceRecord sales = node.put("sales", invoices("S-{seq:3}", Reset.NONE));
    skip(sales, "", 450);
    issue(sales, "", 30);
    assertEquals(List.of(), risks());

    issue(sales, "", 30);
    assertEquals(List.of("sales FEW_VALUES"), risks());
    assertTrue(gauge("sequence.exhaustion.seconds") < 3_600);

    advance(Duration.ofDays(2));
    assertEquals(List.of(), risks());
  }

  @Test
  void manyHealthyCountersHideNoneAndTakeNeitherMemoryNorReads() {
    for (int i = 0; i < 3_000; i++) {
      skip(node.put("c" + i, counter(1, 100_000)), "", 10 + i);
    }
    assertEquals(0.97, gauge("sequence.left.ratio"), 1e-3);
    assertTrue(watch.all().size() <= 4 * NamespaceWatch.HEALTHY_KEPT);

    NamespaceRecord orders = node.put("orders", counter(1, 10_000));
    skip(orders, "", 9_901);
    reads.set(0);
    assertEquals(List.of("orders FEW_VALUES"), risks());
    assertEquals(0.01, gauge("sequence.left.ratio"), 1e-9);
    assertEquals(1, reads.get());

    apply(new NamespaceCommand.DeleteNamespace(orders.name(), Precondition.none()));
    assertEquals(List.of(), risks());
  }

  @Test
  void theCommitOfATransactionIsAMove() {
    NamespaceRecord sales = node.put("sales", invoices("S-{seq:2}", Reset.NONE));
    skip(sales, "", 89);
    PeriodSpan span = present(sales);
    var place = new TransactionCommand.Place(span.label(), span.proposed());
    var wanted = new TransactionCommand.Wanted(sales.name(), 5, false, place);
    apply(new TransactionCommand.Reserve("t", List.of(wanted), "", 60_000, List.of()));
    assertEquals(List.of(), risks());

    apply(new TransactionCommand.Commit("t", List.of(place), TransactionAttempts.NONE));
    assertEquals(List.of("sales FEW_VALUES"), risks());
  }

  @Test
  void aReplacedStateIsReadAgain() {
    NamespaceWatch uninformed =
        new NamespaceWatch(node.log.store()::read, scans, node.clock, node.ticker);
    assertTrue(uninformed.refresh());
    node.put("int", counter(2_100_000_000, Integer.MAX_VALUE));
    assertTrue(uninformed.refresh());
    assertEquals(0, uninformed.all().size());

    uninformed.moves().allChanged();
    assertTrue(uninformed.refresh());
    assertEquals(1, uninformed.all().size());
  }

  @Test
  void aSequenceWithoutARateIsListedByWhatItHasLeft() {
    node.put("a-layout", NamespaceRule.of(Kind.SNOWFLAKE));
    skip(node.put("b-long", counter(1, 1_000_000)), "", 2);
    skip(node.put("c-half", counter(1, 100)), "", 51);
    skip(node.put("d-ten-left", counter(1, 100)), "", 91);
    skip(node.put("e-one-left", counter(1, 10)), "", 10);

    assertEquals(List.of("d-ten-left FEW_VALUES", "e-one-left FEW_VALUES"), risks());
    assertEquals(List.of("e-one-left", "d-ten-left", "c-half", "a-layout"), ending(10));
    assertEquals(List.of("e-one-left"), ending(1));
  }

  @Test
  void aFreshSeriesIsListedByItsForecast() {
    node.put("a-layout", NamespaceRule.of(Kind.SNOWFLAKE));
    issue(node.put("branches", invoices("{series}-{seq:8}", Reset.NONE)), "OSL", 20);

    assertEquals(List.of(), risks());
    assertEquals(List.of("branches", "a-layout"), ending(10));
  }

  private List<String> ending(int limit) {
    return new NamespaceReadService(node.state, scans, node.clock, node.context.printing(), watch)
        .listEnding(RequestContext.ofNode(), limit, Consistency.LOCAL, "").namespaces().stream()
            .map(each -> each.namespace().name().value())
            .toList();
  }

  @Test
  void theListOfEndingNamespacesBeginsWithTheNearest() {
    node.put("a-plenty", counter(1, 100));
    skip(node.put("b-few", counter(1, 100)), "", 95);
    NamespaceRecord none = node.put("c-none", invoices("{series}-{seq:1}", Reset.NONE));
    issue(none, "OSL", 9);
    assertTrue(watch.refresh());
    NamespaceReadService service =
        new NamespaceReadService(node.state, scans, node.clock, node.context.printing(), watch);
    Function<RequestContext, List<String>> ending =
        context ->
            service.listEnding(context, 10, Consistency.LOCAL, "").namespaces().stream()
                .map(each ->
                    each.namespace().name() + " " + each.nearestEnd().orElseThrow().supply())
                .toList();

    assertEquals(List.of("c-none NONE", "b-few LOW"), ending.apply(RequestContext.ofNode()));
    assertEquals(List.of(), ending.apply(RequestContext.ofNode(new TenantId("acme"))));
  }
}
