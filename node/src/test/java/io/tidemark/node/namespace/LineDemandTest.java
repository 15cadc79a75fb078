package io.tidemark.node.namespace;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.namespace.NamespaceReadService.LineStatus;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LineDemandTest {

  private static final NamespaceName NAME = new NamespaceName("invoices");
  private static final SequenceRule RANGES =
      SequenceRule.DEFAULT.withTemplate("INV-{seq:4}", Reset.NONE, "UTC");
  private static final SequenceRule GAPLESS = RANGES.withMode(SequenceMode.GAPLESS);

  private final TestingNode node = new TestingNode();
  private final SequenceForecast forecast =
      new SequenceForecast(node.context.printing(), node.clock);
  private int refs;

  LineDemandTest() {
    node.setFeatureLevel(FeatureLevel.REGISTER);
  }

  private void apply(Command command) {
    Outcome outcome = node.outcomeOf(command);
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
  }

  private void pass(long seconds) {
    for (long left = seconds; left > 0; left -= 10) {
      node.clock.stepMillis(Math.min(left, 10) * 1_000);
      node.ticker.advanceMillis(Math.min(left, 10) * 1_000);
      apply(new IncarnationCommand.ReportClock());
    }
  }

  private static LineCommand.ReserveRange reservation(int count) {
    return new LineCommand.ReserveRange(
        NAME, 1, PeriodLabel.NONE, count, count, TimeWindow.EMPTY, false, DocumentDetails.NONE);
  }

  private void issue(int count, long secondsEach) {
    for (int i = 0; i < count; i++) {
      apply(new IdempotentCommand.BindRef("r" + refs++, reservation(1)));
      pass(secondsEach);
    }
  }

  private void importValues(long first, long last) {
    apply(
        new RegisterCommand.Import(
            NAME,
            1,
            LongStream.rangeClosed(first, last)
                .mapToObj(value ->
                    new ForeignValue(
                        PeriodLabel.NONE, TimeWindow.EMPTY, value, DocumentDetails.NONE))
                .map(value -> new ImportRow(value, 0, "", "", ImportRow.State.UNSTATED, ""))
                .toList(),
            false,
            IssueScope.UNSTATED,
            false));
  }

  private LineStatus status() {
    NamespaceRecord namespace = Objects.requireNonNull(node.live(TestingNode.key("invoices")));
    return node.log
        .store()
        .read(view -> forecast.listed(view, List.of(namespace), _ -> List.of()))
        .getFirst()
        .line()
        .orElseThrow();
  }

  /** Returns the rate that the forecast implies. */
  private double forecastPerSecond() {
    LineStatus status = status();
    return status.left()
        * 1e3
        / (status.exhausted().orElseThrow().toEpochMilli() - node.clock.millis());
  }

  private void assertRate(double perSecond) {
    assertEquals(perSecond, status().perSecond(), perSecond * 0.15);
    assertEquals(perSecond, forecastPerSecond(), perSecond * 0.15);
  }

  private void assertNoDemand() {
    assertEquals(0, status().perSecond());
    assertEquals(Optional.empty(), status().exhausted());
  }

  @Test
  void aGaplessSequenceHasARateAndKeepsItsForecastWhileIdle() {
    node.put("invoices", GAPLESS);
    assertNoDemand();
    issue(300, 2);
    assertRate(0.5);

    pass(512);
    assertEquals(0, status().perSecond());
    assertEquals(0.25, forecastPerSecond(), 0.01);
  }

  @Test
  void aFewDocumentsGiveNoForecast() {
    node.put("invoices", GAPLESS);
    issue(2, 80);
    assertEquals(Optional.empty(), status().exhausted());

    issue(18, 80);
    assertEquals(1 / 80.0, forecastPerSecond(), 0.002);
  }

  @Test
  void refsCountInASequenceWithRanges() {
    node.put("invoices", RANGES);
    issue(50, 2);
    assertRate(0.5);
    issue(200, 2);
    assertRate(0.5);
    for (int i = 0; i < 200; i++) {
      apply(reservation(1));
      issue(1, 4);
    }
    assertRate(0.5);
  }

  @Test
  void aMonotonicLineHasARateAndKeepsItsForecastWhileIdle() {
    node.setFeatureLevel(FeatureLevel.SAMPLED_LINES);
    node.put("invoices", RANGES.withMode(SequenceMode.MONOTONIC));
    assertNoDemand();
    for (int i = 0; i < 100; i++) {
      apply(reservation(4));
      issue(1, 10);
    }
    assertRate(0.5);

    pass(400);
    assertEquals(0, status().perSecond());
    assertEquals(0.25, forecastPerSecond(), 0.02);

    for (int i = 0; i < 70; i++) {
      apply(reservation(50));
      pass(10);
    }
    assertRate(5);
  }

  @Test
  void aQuietMonotonicLineHasAForecast() {
    node.setFeatureLevel(FeatureLevel.SAMPLED_LINES);
    node.put("invoices", RANGES.withMode(SequenceMode.MONOTONIC));
    issue(20, 400);
    assertEquals(1 / 400.0, forecastPerSecond(), 0.0002);
  }

  @Test
  void transactionsCount() {
    node.put("invoices", GAPLESS);
    TransactionService transactions =
        new TransactionService(
            new ClientCommands(node.proposer, node.leaderTracker),
            node.state,
            node.context.shares(),
            node.context.disk(),
            node.context.printing(),
            () -> 1,
            _ -> fail("only sequences are used"));
    for (int i = 0; i < 20; i++) {
      String id = "t" + i;
      OpenRequest request =
          new OpenRequest(
              new Name.Given(id),
              List.of(new Item(NAME, 5, i % 2 == 0)),
              "",
              Duration.ofMinutes(1),
              List.of());
      assertDoesNotThrow(() -> transactions.reserve(RequestContext.ofNode(), request));
      assertDoesNotThrow(
          () -> transactions.commit(RequestContext.ofNode(), id, false, TransactionAttempts.NONE));
      pass(10);
    }
    assertRate(0.5);
  }

  @Test
  void importsAreNoDemand() {
    node.put("invoices", GAPLESS);
    importValues(1, 500);
    pass(1);
    importValues(501, 520);
    assertNoDemand();
    pass(600);
    assertNoDemand();
    issue(20, 2);
    assertRate(0.5);
    importValues(541, 541);
    assertNoDemand();
  }

  @Test
  void concurrentRequestsAreNotTakenForAnImport() {
    node.put("invoices", GAPLESS);
    importValues(1, 10);
    for (int i = 0; i < 60; i++) {
      issue(10, 0);
      pass(10);
    }
    assertRate(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"RAISED", "EXTERNAL"})
  void skippedValuesAreNoDemand(GapRecord.Cause cause) {
    node.put("invoices", GAPLESS);
    issue(20, 2);
    apply(
        new LineCommand.SkipValues(NAME, 1, "", PeriodLabel.NONE, TimeWindow.EMPTY, 31, cause, ""));
    issue(20, 2);
    assertRate(0.5);
  }
}
