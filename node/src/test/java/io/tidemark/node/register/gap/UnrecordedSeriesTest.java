package io.tidemark.node.register.gap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.register.line.LineService;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gaps and series that were recorded at feature level 6. */
final class UnrecordedSeriesTest {

  private static final RequestContext CONTEXT = RequestContext.ofNode();
  private static final NamespaceName NAME = new NamespaceName("invoices");

  private final TestingNode node = TestingNode.atLevel(6);
  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final GapService gaps =
      new GapService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          scans,
          node.context.printing());

  @BeforeEach
  void importOnASharedCounter() {
    NamespaceRecord namespace =
        node.put(
            NAME.value(),
            SequenceRule.DEFAULT
                .withMode(SequenceMode.GAPLESS)
                .withTemplate("{series}/{seq}", Reset.NONE, "UTC")
                .withNumbering(new Numbering(0, false, SeriesCounter.SHARED)));
    ForeignValue value =
        new ForeignValue(PeriodLabel.NONE, TimeWindow.EMPTY, 3, new DocumentDetails("A", ""));
    node.outcomeOf(
        new RegisterCommand.Import(
            NAME,
            namespace.generation(),
            List.of(new ImportRow(value, 0, "a", "", ImportRow.State.UNSTATED, "")),
            false,
            IssueScope.UNSTATED,
            false));
    node.setFeatureLevel(FeatureLevel.LATEST);
  }

  @Test
  void aSeriesWithoutARecordIsFoundInItsDocuments() {
    LineService lines = new LineService(node.state, scans, node.context.printing());

    assertEquals(
        List.of(new LineService.UsedSeries("A", Optional.empty())),
        lines.series(CONTEXT, NAME, 10, Optional.empty()).items());
    assertEquals(
        2,
        gaps.report(CONTEXT, NAME, new GapSelection(null, "A", null, null), 10, Optional.empty())
            .unexplained());
  }
}
