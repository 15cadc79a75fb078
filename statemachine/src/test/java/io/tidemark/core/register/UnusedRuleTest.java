package io.tidemark.core.register;

import static io.tidemark.core.register.RegisterCluster.GAPLESS;
import static io.tidemark.core.register.RegisterCluster.gapless;
import static io.tidemark.core.register.RegisterCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rule of an unused sequence can change freely, so nothing stored may depend on it. */
final class UnusedRuleTest {

  private static final Line PLAIN = Line.of("inv");
  private static final Line YEARLY = new Line("inv", "", 2027);
  private static final Line BERLIN = new Line("inv", "berlin", 0);

  @TempDir Path directory;

  private static NamespaceRule yearly(String template) {
    return NamespaceRule.of(GAPLESS.withTemplate(template, Reset.YEARLY, "UTC"));
  }

  private static NamespaceRule startingAt(long start, String template) {
    return NamespaceRule.of(
        SequenceRule.plain(
                SequenceMode.GAPLESS, start, 1, SequenceRule.VALUE_MAX, new RangeSize(100, 100))
            .withTemplate(template, Reset.NONE, "UTC"));
  }

  /** Changes the template under a transaction that then expires, and afterwards the reset. */
  private RegisterCluster withChangedPeriods(int level) {
    RegisterCluster cluster = new RegisterCluster(directory, level);
    cluster.create("inv", gapless("INV-{seq:4}"));
    cluster.transaction(RegisterCluster.open(PLAIN, "t1", false));
    cluster.create("inv", gapless("INV-{seq:5}"));
    cluster.pass(60_000);
    cluster.create("inv", yearly("INV-{date:yyyy}-{seq:4}"));
    assertEquals(1, cluster.number(YEARLY, "a"));
    return cluster;
  }

  @Test
  void aTemplateThatPrintedNothingIsNotKept() {
    RegisterCluster cluster = withChangedPeriods(FeatureLevel.LATEST);
    cluster.create("inv", yearly("INV-{date:yyyy}-{seq:4+}"));
    assertEquals(
        List.of("INV-{date:yyyy}-{seq:4}"), cluster.namespace("inv").pastUse().formerTemplates());
  }

  @ParameterizedTest
  @ValueSource(ints = {6, FeatureLevel.LATEST})
  void anInvalidFormerTemplateFromLevel6DoesNoHarm(int laterLevel) {
    RegisterCluster cluster = withChangedPeriods(6);
    assertEquals(List.of("INV-{seq:4}"), cluster.namespace("inv").pastUse().formerTemplates());
    cluster.propose(new IncarnationCommand.FinishUpgrade(laterLevel));

    cluster.create("inv", yearly("INV-{date:yyyy}-{seq:4+}"));
    cluster.refused(RejectionReason.RULE_FROZEN, put("inv", yearly("INV-{seq:4}-{date:yyyy}")));
    assertEquals(2, cluster.number(YEARLY, "b"));

    NamespaceRecord namespace = cluster.namespace("inv");
    assertEquals(
        List.of("INV-{date:yyyy}-{seq:4}", "INV-{date:yyyy}-{seq:4+}"),
        cluster.documents("inv").stream()
            .map(document -> namespace.sequenceAt(document.details().templateVersion()).template())
            .toList());
    assertEquals(namespace.sequenceAt(1), namespace.sequenceAt(0));
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 348})
  void continuingBelowTheStartFreezesTheRule(long next) {
    RegisterCluster cluster = new RegisterCluster(directory);
    cluster.create("inv", startingAt(348, "INV-{seq:4}"));
    cluster.granted(LineOutcome.HighWaterMarkRaised.class, cluster.continuing(PLAIN, next));
    cluster.refused(RejectionReason.RULE_FROZEN, put("inv", startingAt(1, "INV-{seq:4}")));
    assertEquals(348, cluster.number(PLAIN, "a"));
  }

  @Test
  void continuingASeriesAtItsStartFreezesTheKind() {
    RegisterCluster cluster = new RegisterCluster(directory);
    cluster.create("inv", startingAt(1001, "{series}/{seq:4}"));
    cluster.granted(LineOutcome.HighWaterMarkRaised.class, cluster.continuing(BERLIN, 1001));
    cluster.refused(RejectionReason.RULE_FROZEN, put("inv", NamespaceRule.of(Kind.UUID7)));
    cluster.backUp();
    cluster.restore(1000, List.of());
    assertEquals(2001, cluster.number(BERLIN, "a"));
  }

  @Test
  void aBackupWithASeriesOfAnotherKindFromLevel6Restores() {
    RegisterCluster cluster = new RegisterCluster(directory, 6);
    cluster.create("inv", startingAt(1001, "{series}/{seq:4}"));
    cluster.granted(LineOutcome.HighWaterMarkRaised.class, cluster.continuing(BERLIN, 1001));
    assertFalse(cluster.namespace("inv").isFrozen());
    cluster.create("inv", NamespaceRule.of(Kind.UUID7));
    cluster.backUp();
    cluster.restore(1000, List.of());
    assertEquals(Kind.UUID7, cluster.namespace("inv").rule().kind());
  }
}
