package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.register.RegisterOutcome.Amended;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExplainGapTest {

  private static final Line INVOICES = Line.of("invoices");

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
    cluster.imported("invoices", INVOICES.row(10, "", ""));
  }

  @Test
  void aPartOfASpanIsExplainedOnceAndCanStillBeImported() {
    assertEquals(new Amended(false), cluster.propose(INVOICES.explain(3, 5, "drafts")));
    assertEquals(new Amended(true), cluster.propose(INVOICES.explain(3, 5, "drafts")));
    assertEquals(1, cluster.imported("invoices", INVOICES.row(4, "", "")).imported());

    List<GapRecord> gaps = cluster.records(GapRecord.TABLE);
    assertEquals(List.of(3L, 4L, 6L, 10L), gaps.stream().map(GapRecord::end).toList());
    assertEquals(
        List.of(false, true, true, false), gaps.stream().map(GapRecord::isExplained).toList());
    assertEquals(1, cluster.events("gap.explained").size());
    assertFalse(cluster.events("gap.explained").getFirst().contains("drafts"));
  }

  @Test
  void anExplanationCanBeCorrectedButNotTheReasonOfARaise() {
    cluster.granted(
        LineOutcome.HighWaterMarkRaised.class,
        new LineCommand.SkipValues(
            INVOICES.name(),
            1,
            "",
            INVOICES.label(),
            INVOICES.period(),
            20,
            GapRecord.Cause.RAISED,
            "spoiled"));
    cluster.granted(Amended.class, INVOICES.explain(1, 2, "darfts"));

    cluster.granted(Amended.class, INVOICES.explain(1, 9, "drafts"));
    cluster.refused(RejectionReason.NOT_A_GAP, INVOICES.explain(11, 19, "drafts"));
    assertEquals(
        List.of("drafts", "drafts", "spoiled"),
        cluster.records(GapRecord.TABLE).stream().map(GapRecord::reason).toList());
  }

  @Test
  void aGuardedExplanationReplacesNoOtherReason() {
    cluster.granted(Amended.class, INVOICES.explain(3, 4, "drafts"));

    cluster.refused(RejectionReason.PRECONDITION_FAILED, guarded(1, 3, "tests"));
    cluster.refused(RejectionReason.PRECONDITION_FAILED, guarded(4, 9, "tests"));
    cluster.granted(Amended.class, guarded(1, 2, "tests"));
    cluster.granted(Amended.class, guarded(3, 9, "drafts"));

    assertEquals(
        List.of("tests", "drafts", "drafts"),
        cluster.records(GapRecord.TABLE).stream().map(GapRecord::reason).toList());
  }

  private static RegisterCommand guarded(long first, long last, String reason) {
    return new RegisterCommand.ExplainGap(
        INVOICES.name(), "", INVOICES.label(), first, last, reason, true);
  }

  @Test
  void nothingIsExplainedUnlessAllNumbersWereSkipped() {
    cluster.granted(Amended.class, INVOICES.cancel(10, ""));
    List<GapRecord> before = cluster.records(GapRecord.TABLE);

    cluster.refused(RejectionReason.NOT_A_GAP, INVOICES.explain(9, 10, "x"));
    cluster.refused(RejectionReason.NOT_A_GAP, INVOICES.explain(11, 11, "x"));
    cluster.refused(RejectionReason.NOT_A_GAP, INVOICES.explain(-1, 2, "x"));
    cluster.refused(RejectionReason.NOT_A_GAP, INVOICES.explain(1, Long.MAX_VALUE, "x"));
    cluster.refused(RejectionReason.BAD_COMMAND, INVOICES.explain(2, 1, "x"));
    cluster.refused(RejectionReason.BAD_COMMAND, INVOICES.explain(1, 2, " "));
    cluster.refused(RejectionReason.WRONG_KIND, Line.of("default").explain(1, 2, "x"));
    assertEquals(before, cluster.records(GapRecord.TABLE));
  }
}
