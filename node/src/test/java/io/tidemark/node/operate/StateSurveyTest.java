package io.tidemark.node.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ScanThread;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.namespace.SequenceForecast;
import io.tidemark.node.operate.StateReport.Cause;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class StateSurveyTest {

  @AutoClose private final ScanThread scans = new ScanThread();
  private final TestingNode node = new TestingNode();
  private final StateSurvey survey =
      new StateSurvey(
          node.log.store()::read,
          scans,
          new SequenceForecast(node.context.printing(), node.clock),
          node.clock,
          node.ticker);

  private void sequence(String name, long mark) {
    node.put(name, SequenceRule.plain(SequenceMode.RANGE, 1, 1, 100, new RangeSize(1, 1)));
    assertInstanceOf(
        LineOutcome.class,
        node.outcomeOf(
            TestCommands.raiseHighWaterMark(new NamespaceName(name), PeriodLabel.NONE, mark)));
  }

  private List<String> risks() {
    return survey.report().orElseThrow().risks().stream()
        .map(risk -> risk.namespace().name() + " " + risk.cause())
        .toList();
  }

  @Test
  void findsSequencesNearTheirEndAmongManyAndReusesTheScan() {
    sequence("a-few", 95);
    sequence("b-plenty", 60);
    for (int i = 0; i < 1_100; i++) {
      node.put("n" + i, NamespaceRule.of(Kind.ULID));
    }
    assertEquals(List.of("a-few " + Cause.FEW_VALUES), risks());

    sequence("z-none", 100);
    assertInstanceOf(
        LineOutcome.RangeReserved.class,
        node.outcomeOf(
            new LineCommand.ReserveRange(
                new NamespaceName("z-none"),
                1,
                PeriodLabel.NONE,
                1,
                1,
                TimeWindow.EMPTY,
                false,
                DocumentDetails.NONE)));
    assertEquals(1, risks().size());

    node.ticker.advanceMillis(10_000);
    assertEquals(List.of("z-none " + Cause.EXHAUSTED, "a-few " + Cause.FEW_VALUES), risks());
  }

  @Test
  void aStoppingNodeDoesNotReadItsStore() {
    scans.close();
    node.log.store().close();
    assertEquals(Optional.empty(), survey.report());
  }
}
