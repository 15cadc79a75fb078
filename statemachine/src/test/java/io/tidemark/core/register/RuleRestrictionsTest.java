package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.register.RegisterOutcome.Imported;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RuleRestrictionsTest {

  private static final Line INVOICES = Line.of("invoices");
  private static final Line LONG = new Line("invoices", "AB", 0);
  private static final String TEMPLATE = "{series}/{seq}";

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", rule(TEMPLATE, 0));
  }

  @Test
  void aSeriesThatIsNoLongerAllowedOnlyReplaysAndCommits() {
    cluster.number(LONG, "a");
    cluster.transaction(RegisterCluster.open(LONG, "t", false));
    cluster.create("invoices", rule(TEMPLATE, 0, "A"));

    cluster.refused(RejectionReason.SERIES_INVALID, cluster.bind(LONG, "b"));
    cluster.refused(RejectionReason.SERIES_INVALID, RegisterCluster.open(LONG, "u", false));
    cluster.refused(RejectionReason.SERIES_INVALID, cluster.continuing(LONG, 9));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT, cluster.updating("invoices", LONG.row(9, "", "")));
    assertEquals(1, cluster.number(LONG, "a"));
    assertEquals(new Imported(0, 1, 0, 0), cluster.imported("invoices", LONG.row(1, "a", "")));
    cluster.transaction(RegisterCluster.commit(LONG, "t"));
    assertEquals(3, cluster.mark(LONG));
  }

  @Test
  void aHeldNamespaceImportsWhatTheLostClusterIssuedUnderALaxerRule() {
    cluster.create("invoices", rule(TEMPLATE, 3, "A"));
    cluster.backUp();
    cluster.restore(0, List.of(), "invoices");

    cluster.imported(
        "invoices", LONG.row(1, "a", ""), new Line("invoices", "A", 0).row(10, "", ""));
    cluster.resume("invoices", List.of());

    assertEquals(1, cluster.number(LONG, "a"));
    cluster.refused(RejectionReason.SERIES_INVALID, cluster.bind(LONG, "b"));
    cluster.create("invoices", rule(TEMPLATE, 0));
    assertEquals(2, cluster.number(LONG, "b"));
  }

  @Test
  void eachSeriesEndsAtItsLastIdThatFits() {
    cluster.create("invoices", rule(TEMPLATE, 4));
    cluster.granted(
        IdempotentOutcome.Executed.class, cluster.byKey(new Line("invoices", "A", 0), "short", 99));
    cluster.granted(IdempotentOutcome.Executed.class, cluster.byKey(LONG, "long", 8));
    cluster.transaction(RegisterCluster.open(LONG, "t", false));

    assertTrue(
        cluster
            .granted(Rejected.class, cluster.bind(LONG, "a"))
            .detail()
            .contains("max_length of 4"));
    cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, RegisterCluster.open(LONG, "u", false));
    cluster.refused(
        RejectionReason.SERIES_INVALID, cluster.bind(new Line("invoices", "ABC", 0), "a"));
    cluster.refused(
        RejectionReason.NUMBERS_PROMISED, RegisterCluster.put("invoices", rule(TEMPLATE, 3)));
    cluster.transaction(RegisterCluster.commit(LONG, "t"));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT, cluster.updating("invoices", LONG.row(10, "", "")));
    cluster.create("invoices", rule(TEMPLATE, 5));
    assertEquals(10, cluster.number(LONG, "a"));
  }

  @Test
  void onASharedCounterAShortSeriesLeavesALongOneItsPromisedNumber() {
    Line brief = new Line("invoices", "A", 0);
    cluster.create(
        "invoices",
        NamespaceRule.of(
            RegisterCluster.GAPLESS
                .withTemplate(TEMPLATE, Reset.NONE, "UTC")
                .withNumbering(new Numbering(0, false, SeriesCounter.SHARED, List.of(), 4))));
    cluster.transaction(RegisterCluster.open(LONG, "t", false));
    cluster.granted(IdempotentOutcome.Executed.class, cluster.byKey(brief, "k", 8));

    cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, cluster.bind(brief, "a"));
    cluster.refused(RejectionReason.SEQUENCE_EXHAUSTED, RegisterCluster.open(brief, "u", false));
    cluster.refused(RejectionReason.NUMBERS_PROMISED, cluster.continuing(brief, 10));
    cluster.refused(
        RejectionReason.IMPORT_CONFLICT, cluster.updating("invoices", brief.row(9, "", "")));
    cluster.transaction(RegisterCluster.commit(LONG, "t"));
    assertEquals(10, cluster.number(brief, "a"));
    assertEquals(List.of(), cluster.records(SeriesRecord.RESERVED_CAPACITY));
  }

  @Test
  void theLengthCountsCharactersOfEveryPart() {
    assertEquals(999, valueMax(null, 3, 0));
    assertEquals(SequenceRule.VALUE_MAX, valueMax(null, 200, 0));
    assertEquals(99, valueMax("Ü-{seq}", 4, 0));
    assertEquals(99, valueMax("{seq:2}", 9, 0));
    assertEquals(99, valueMax("{date:M}/{seq}-{check:luhn}", 7, 0));
    assertEquals(9, valueMax("{seq}@{epoch}", 4, 10));
  }

  @Test
  void restrictionsThatAllowNoIdAreInvalid() {
    for (NamespaceRule rule :
        List.of(
            rule(TEMPLATE, 2),
            rule(TEMPLATE, 3, "A", "AB"),
            rule(TEMPLATE, -1),
            rule(TEMPLATE, 201),
            rule(TEMPLATE, 0, "a b"),
            rule("{seq}", 0, "A"),
            rule("{seq", 5))) {
      cluster.refused(RejectionReason.RULE_INVALID, RegisterCluster.put("invoices", rule));
    }
  }

  @Test
  void aZoneCanBeAddedOnceUnlessIdsDependOnIt() {
    cluster.create("invoices", zoned("I-{seq}", "UTC"));
    cluster.number(INVOICES, "a");
    cluster.create("dated", zoned("{date:yyyy}-{seq}", "UTC"));
    cluster.granted(LineOutcome.HighWaterMarkRaised.class, cluster.continuing(Line.of("dated"), 5));

    cluster.create("invoices", zoned("I-{seq}", "America/New_York"));
    cluster.refused(
        RejectionReason.RULE_FROZEN,
        RegisterCluster.put("invoices", zoned("I-{seq}", "Asia/Tokyo")));
    cluster.refused(
        RejectionReason.RULE_FROZEN,
        RegisterCluster.put("dated", zoned("{date:yyyy}-{seq}", "Asia/Tokyo")));
  }

  @Test
  void levelSixRefusesTheNewFieldsEvenWithARetention() {
    cluster = new RegisterCluster(directory, 6);

    cluster.create("dated", zoned("{date:yyyy}-{seq}", "Asia/Tokyo"));
    for (NamespaceRule rule :
        List.of(rule(TEMPLATE, 9), rule(TEMPLATE, 0, "A"), zoned("I-{seq}", "Asia/Tokyo"))) {
      cluster.refused(
          RejectionReason.UNKNOWN_FEATURE,
          RegisterCluster.put("invoices", rule.withRetention(60_000)));
    }
  }

  @Test
  void theSeriesOfASharedCounterAreRecordedFromLevelSevenOn() {
    for (int level : List.of(6, 7)) {
      cluster = new RegisterCluster(directory, level);
      cluster.create(
          "invoices",
          NamespaceRule.of(
              RegisterCluster.GAPLESS
                  .withTemplate(TEMPLATE, Reset.NONE, "UTC")
                  .withNumbering(new Numbering(0, false, SeriesCounter.SHARED))));
      cluster.number(LONG, "a");

      assertEquals(
          level == 6 ? List.of() : List.of("AB"),
          cluster.records(SeriesRecord.TABLE).stream().map(SeriesRecord::name).toList());
    }
  }

  private static long valueMax(@Nullable String template, int maxLength, long epoch) {
    return Objects.requireNonNull(rule(template, maxLength).sequence()).bounded("", epoch).max();
  }

  private static NamespaceRule rule(@Nullable String template, int maxLength, String... series) {
    return NamespaceRule.of(
        RegisterCluster.GAPLESS
            .withTemplate(template, Reset.NONE, "UTC")
            .withNumbering(
                new Numbering(0, false, SeriesCounter.SEPARATE, List.of(series), maxLength)));
  }

  private static NamespaceRule zoned(String template, String zone) {
    return NamespaceRule.of(RegisterCluster.GAPLESS.withTemplate(template, Reset.NONE, zone));
  }
}
