package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.commit;
import static io.tidemark.core.register.RegisterCluster.open;
import static io.tidemark.core.register.RegisterCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Template changes in combination with open transactions and restores. */
final class TemplateChangeTest {
  private static final Line LINE = Line.of("orders");
  private static final NamespaceRule FIXED = rule("A-{seq:4}");
  private static final NamespaceRule RANDOM = rule("B-{seq:4}{rand:2}");

  @TempDir Path directory;

  @Test
  void aTemplateCannotBecomeRandomWhileATransactionIsOpen() {
    RegisterCluster cluster = withOpenTransaction(FeatureLevel.LATEST);

    cluster.refused(RejectionReason.NUMBERS_PROMISED, put("orders", RANDOM));

    cluster.transaction(commit(LINE, "t"));
    cluster.create("orders", RANDOM);
    assertEquals(0, cluster.documents("orders").getFirst().details().templateVersion());
  }

  @Test
  void aCommitIsRefusedUntilATemplateFromLevel6IsReplaced() {
    RegisterCluster cluster = withOpenTransaction(6);
    cluster.create("orders", RANDOM);
    cluster.propose(new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST));

    cluster.refused(RejectionReason.NOT_REPEATABLE, commit(LINE, "t"));

    cluster.create("orders", FIXED);
    cluster.transaction(commit(LINE, "t"));
    assertEquals(2, cluster.number(LINE, "next"));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7, 8})
  void aCommitFromAnEarlierLevelReplaysAsItWasDecided(int level) {
    RegisterCluster cluster = withOpenTransaction(level);
    cluster.create("orders", RANDOM);

    cluster.transaction(commit(LINE, "t"));

    assertEquals(1, cluster.documents("orders").size());
  }

  @Test
  void aNarrowerTemplateMustLeaveRoomInAPastPeriodThatIsStillOpen() {
    RegisterCluster cluster = new RegisterCluster(directory);
    Line lastYear = new Line("orders", "", 2026);
    cluster.create("orders", yearly("{date:yyyy}-{seq:4}"));
    cluster.granted(IdempotentOutcome.Executed.class, cluster.byKey(lastYear, "k", 99));
    cluster.transaction(open(lastYear, "t", false));

    cluster.refused(RejectionReason.NUMBERS_PROMISED, put("orders", yearly("{date:yyyy}-{seq:2}")));

    cluster.transaction(commit(lastYear, "t"));
  }

  @Test
  void aFullPastPeriodAllowsATemplateOfTheSameWidth() {
    RegisterCluster cluster = new RegisterCluster(directory);
    cluster.create("orders", yearly("A{date:yyyy}-{seq:2}"));
    cluster.granted(
        IdempotentOutcome.Executed.class, cluster.byKey(new Line("orders", "", 2026), "k", 99));
    cluster.transaction(open(new Line("orders", "", 2027), "t", false));

    cluster.create("orders", yearly("B{date:yyyy}-{seq:2}"));

    assertEquals(1, cluster.namespace("orders").templateVersion());
  }

  @Test
  void theValuesThatANewSeriesSkipsAfterARestoreHaveTheCurrentTemplate() {
    RegisterCluster cluster = new RegisterCluster(directory);
    cluster.create("orders", RegisterCluster.gapless("A/{series}/{seq:4}"));
    cluster.number(new Line("orders", "old", 0), "a");
    cluster.create("orders", RegisterCluster.gapless("B/{series}/{seq:4}"));
    cluster.backUp();
    cluster.restore(10, List.of());

    assertEquals(11, cluster.number(new Line("orders", "new", 0), "b"));

    assertEquals(
        List.of(1, 1),
        cluster.records(GapRecord.TABLE).stream()
            .map(gap -> gap.details().templateVersion())
            .toList());
  }

  private static NamespaceRule yearly(String template) {
    return NamespaceRule.of(
        RegisterCluster.GAPLESS
            .withTemplate(template, Reset.YEARLY, "UTC")
            .withLate(SequenceRule.LATE_MILLIS_MAX));
  }

  private RegisterCluster withOpenTransaction(int level) {
    RegisterCluster cluster = new RegisterCluster(directory, level);
    cluster.create("orders", FIXED);
    cluster.transaction(open(LINE, "t", false));
    return cluster;
  }

  private static NamespaceRule rule(String template) {
    return NamespaceRule.of(SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, "UTC"));
  }
}
