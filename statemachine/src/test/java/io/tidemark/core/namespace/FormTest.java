package io.tidemark.core.namespace;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.layout.KsuidLayout;
import io.tidemark.layout.ObjectIdLayout;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class FormTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final long EPOCH = SnowflakeLayout.EPOCH_DEFAULT_MILLIS;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");

  private static NamespaceRule snowflake(SnowflakeLayout layout) {
    return NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(SnowflakeRule.of(layout)));
  }

  private static NamespaceRule snowflake(
      Kind kind, long epochMillis, int unit, int timeBits, int workerBits, int sequenceBits) {
    return NamespaceRule.of(
        kind,
        new Form.LaidOut(
            new SnowflakeRule(
                epochMillis,
                unit,
                timeBits,
                workerBits,
                sequenceBits,
                FieldOrder.TIME_WORKER_SEQUENCE,
                null)));
  }

  private static List<String> fields(NamespaceRule rule) {
    return rule.faults().stream().map(FieldFault::field).toList();
  }

  private Outcome put(NamespaceRule rule) {
    return n1.propose(TestCommands.putNamespace(ORDERS, rule, Precondition.none()));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SEQUENCE")
  void everyKindCanBeStoredInItsDefaultForm(Kind kind) {
    NamespaceRule rule = NamespaceRule.of(kind);

    assertEquals(List.of(), rule.faults());
    assertEquals(rule, n1.put("orders", rule).rule());
  }

  @ParameterizedTest
  @EnumSource
  void aFormOfAnotherKindIsRefused(Kind kind) {
    Form usual = Form.standardOf(kind);
    for (Kind other : Kind.values()) {
      Form form = Form.standardOf(other);
      boolean tooWide = kind == Kind.SNOWFLAKE53 && other == Kind.SNOWFLAKE;
      boolean fits = form.field().equals(usual.field()) && !tooWide;
      assertEquals(fits, form.faults(kind).isEmpty(), kind + " as " + other);
    }
  }

  @Test
  void theBaiduLayoutNeedsAnExplicitEpoch() {
    SnowflakeRule baidu = SnowflakeRule.of(SnowflakePreset.BAIDU.layout());
    TestCluster.assertRejected(
        RejectionReason.RULE_INVALID,
        put(NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(baidu))));
    SnowflakeRule later = baidu.since(1_767_225_600_000L);
    NamespaceRule rule = NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(later));
    assertEquals(4, rule.featureLevel());
    assertEquals(rule, n1.put("orders", rule).rule());
    assertEquals(OptionalLong.of(1_767_225_600_000L + (1_000L << 28)), rule.exhaustionMillis());
    assertTrue(SnowflakePreset.BAIDU.isNameOf(later.layout()));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BAIDU")
  void everyPresetIsARuleThatCanBeStored(SnowflakePreset preset) {
    NamespaceRule rule = snowflake(preset.layout());

    assertEquals(rule, n1.put("orders", rule).rule());
    assertEquals(
        OptionalLong.of(preset.layout().exhaustion().toEpochMilli()), rule.exhaustionMillis());
  }

  @ParameterizedTest
  @CsvSource({
    "0,  1, 41, 10, 13, layout",
    "0,  1, 40, 22, 24, layout",
    "0,  2, 41, 10, 12, layout.time_unit_millis",
    "0,  0, 41, 10, 12, layout.time_unit_millis",
    "0, -1, 41, 10, 12, layout.time_unit_millis",
    "5, 10, 41, 10, 12, layout.epoch",
    "-1, 1, 41, 10, 12, layout.epoch",
    "281474976710656, 1, 41, 10, 12, layout.epoch",
    "0,  1, 27, 10, 12, layout.time_bits",
    "0,  1, 49,  5,  5, layout.time_bits",
    "0,  1, 41,  0, 12, layout.worker_bits",
    "0,  1, 28, 31,  1, layout.worker_bits",
    "0,  1, 41, 10,  0, layout.sequence_bits",
    "0,  1, 37,  1, 25, layout.sequence_bits"
  })
  void anInconsistentLayoutIsRefusedWithAFieldError(
      long epoch, int unit, int timeBits, int workerBits, int sequenceBits, String field) {
    NamespaceRule rule = snowflake(Kind.SNOWFLAKE, epoch, unit, timeBits, workerBits, sequenceBits);

    assertEquals(List.of(field), fields(rule));
    assertEquals(OptionalLong.empty(), rule.exhaustionMillis());
    TestCluster.assertRejected(RejectionReason.RULE_INVALID, put(rule));
  }

  @Test
  void allErrorsInALayoutAreReportedTogether() {
    assertEquals(
        List.of(
            "layout.time_unit_millis",
            "layout.epoch",
            "layout.time_bits",
            "layout.worker_bits",
            "layout.sequence_bits"),
        fields(snowflake(Kind.SNOWFLAKE, -1, 7, 0, 0, 0)));
  }

  @Test
  void aRuleIsValidExactlyIfItsLayoutIsWithinBounds() {
    forAll(
        2_000,
        any -> {
          long epoch = any.longIn(-2, 3_000);
          int unit = any.intIn(0, 1_001);
          int timeBits = any.intIn(26, 50);
          int workerBits = any.intIn(0, 32);
          int sequenceBits = any.intIn(0, 26);
          boolean narrow = any.booleanValue();

          Kind kind = narrow ? Kind.SNOWFLAKE53 : Kind.SNOWFLAKE;
          NamespaceRule rule = snowflake(kind, epoch, unit, timeBits, workerBits, sequenceBits);
          int bitsMax = narrow ? 53 : 63;
          boolean fits =
              List.of(1, 10, 1_000).contains(unit)
                  && epoch >= 0
                  && epoch % unit == 0
                  && (timeBits >= 28 && timeBits <= 48)
                  && (workerBits >= 1 && workerBits <= 30)
                  && (sequenceBits >= 1 && sequenceBits <= 24)
                  && timeBits + workerBits + sequenceBits <= bitsMax;

          assertEquals(fits, rule.faults().isEmpty(), rule.faults()::toString);
          if (fits) {
            SnowflakeLayout layout =
                assertInstanceOf(Form.LaidOut.class, rule.form()).layout().layout();
            long largest =
                layout.encode(layout.tickEnd() - 1, (1 << workerBits) - 1, (1 << sequenceBits) - 1);
            assertEquals(0, largest >>> bitsMax);
            assertEquals(new WorkerClass(unit, workerBits), WorkerClass.of(layout));
          }
        });
  }

  @Test
  void aSnowflake53Has53BitsAtMost() {
    assertEquals(List.of(), snowflake(Kind.SNOWFLAKE53, 0, 1, 41, 6, 6).faults());
    assertEquals(List.of("layout"), fields(snowflake(Kind.SNOWFLAKE53, 0, 1, 41, 6, 7)));
    assertEquals(
        List.of("layout"),
        fields(
            NamespaceRule.of(
                Kind.SNOWFLAKE53, new Form.LaidOut(SnowflakeRule.of(SnowflakeLayout.DEFAULT)))));
  }

  @Test
  void aPrefixThatTypeidDoesNotAllowIsRefused() {
    assertEquals(List.of(), NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")).faults());
    for (String prefix : List.of("User", "user-1", "_user", "user_", "u".repeat(64))) {
      assertEquals(
          List.of("prefix"),
          fields(NamespaceRule.of(Kind.TYPEID, new Form.Prefixed(prefix))),
          prefix);
    }
  }

  @Test
  void aLayoutThatCannotRepresentTheCurrentTimeIsRefused() {
    long now = cluster.nowMillis();
    TestCluster.assertRejected(
        RejectionReason.RULE_INVALID, put(snowflake(Kind.SNOWFLAKE, now + 1, 1, 41, 10, 12)));
    long ended = now - (1L << 32);
    TestCluster.assertRejected(
        RejectionReason.RULE_INVALID, put(snowflake(Kind.SNOWFLAKE, ended, 1, 32, 10, 12)));
    n1.put("orders", snowflake(Kind.SNOWFLAKE, ended + 1, 1, 32, 10, 12));
    n1.put("others", snowflake(Kind.SNOWFLAKE, now, 1, 41, 10, 12));
  }

  @Test
  void theTextFieldsOfAnExhaustedLayoutCanStillBeChanged() {
    NamespaceRule rule = snowflake(Kind.SNOWFLAKE, cluster.nowMillis(), 1, 32, 10, 12);
    n1.put("orders", rule);
    cluster.passMillis(1L << 32);
    NamespaceRule described =
        new NamespaceRule(rule.kind(), null, "has ended", new TreeMap<>(), rule.form(), 0);

    assertEquals(described, n1.put("orders", described).rule());
  }

  @Test
  void aFormIsImmutableFromCreation() {
    n1.put("orders", snowflake(SnowflakePreset.TWITTER.layout()));
    assertFrozen("layout", snowflake(SnowflakePreset.INSTAGRAM.layout()));
    assertFrozen("layout", NamespaceRule.of(Kind.SNOWFLAKE));
    assertFrozen("kind", NamespaceRule.of(Kind.SNOWFLAKE53));
    assertFrozen("layout", snowflake(Kind.SNOWFLAKE, EPOCH, 1, 40, 11, 12));
  }

  @Test
  void prefixAndRenderingAreImmutableFromCreation() {
    n1.put("orders", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("order")));
    assertFrozen("prefix", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")));
    cluster.assertRejectedWithoutTrace(
        RejectionReason.RULE_FROZEN,
        () ->
            n1.propose(
                TestCommands.putNamespace(
                    NamespaceName.DEFAULT,
                    NamespaceRule.of(Kind.UUID7, new Form.Rendered(UuidRendering.BASE58)),
                    Precondition.none())));
  }

  private void assertFrozen(String field, NamespaceRule rule) {
    Outcome outcome =
        cluster.assertRejectedWithoutTrace(RejectionReason.RULE_FROZEN, () -> put(rule));
    assertEquals(
        List.of(field),
        assertInstanceOf(Outcome.Rejected.class, outcome).faults().stream()
            .map(FieldFault::field)
            .toList());
  }

  @Test
  void onlyKindsWithABoundedTimestampHaveAnExhaustionDate() {
    assertEquals(
        OptionalLong.of(KsuidLayout.END_MILLIS), NamespaceRule.of(Kind.KSUID).exhaustionMillis());
    assertEquals(
        OptionalLong.of(ObjectIdLayout.END_MILLIS),
        NamespaceRule.of(Kind.OBJECTID).exhaustionMillis());
    assertTrue(NamespaceRule.of(Kind.SNOWFLAKE53).exhaustionMillis().isPresent());
    for (Kind kind : List.of(Kind.UUID7, Kind.UUID4, Kind.ULID, Kind.TYPEID, Kind.NANOID)) {
      assertEquals(OptionalLong.empty(), NamespaceRule.of(kind).exhaustionMillis());
    }
  }

  @Test
  void formsAndNewerKindsNeedFeatureLevel2() {
    for (Kind kind : List.of(Kind.UUID7, Kind.UUID4, Kind.ULID, Kind.SNOWFLAKE, Kind.SEQUENCE)) {
      assertEquals(1, NamespaceRule.of(kind).featureLevel());
    }
    for (Kind kind :
        List.of(Kind.SNOWFLAKE53, Kind.TYPEID, Kind.KSUID, Kind.NANOID, Kind.OBJECTID)) {
      assertEquals(2, NamespaceRule.of(kind).featureLevel());
    }
    assertEquals(2, snowflake(SnowflakePreset.TWITTER.layout()).featureLevel());
    assertEquals(1, snowflake(SnowflakeLayout.DEFAULT).featureLevel());
    assertEquals(
        2, NamespaceRule.of(Kind.UUID4, new Form.Rendered(UuidRendering.URN)).featureLevel());
  }

  @ParameterizedTest
  @CsvSource({"22, 6", "23, 11"})
  void moreThan22WorkerBitsNeedLevel11WhateverElseTheRuleHas(int workerBits, int level) {
    SnowflakeRule layout = SnowflakeRule.of(new SnowflakeLayout(EPOCH, 1_000, 31, workerBits, 9));
    Form form = new Form.LaidOut(layout.withWorkers(new WorkerRange(8, 15)));
    for (long retentionMillis : List.of(0L, 86_400_000L)) {
      assertEquals(
          level,
          new NamespaceRule(Kind.SNOWFLAKE, null, "", new TreeMap<>(), form, retentionMillis)
              .featureLevel());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "{opaque:8:base27}, 11",
    "{seq:BASE27}, 11",
    "{seq:4}{rand:2:base27}, 11",
    "base27-{seq}, 2"
  })
  void base27NeedsLevel11(String template, int level) {
    SequenceRule rule = SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, "UTC");
    assertEquals(level, NamespaceRule.of(rule).featureLevel());
  }

  @Test
  void aClusterAtLevel1RefusesARuleOfLevel2AndNoOther() {
    cluster.changeFeatureLevel(1);
    TestCluster.assertRejected(RejectionReason.UNKNOWN_FEATURE, putAtLevel1(Kind.KSUID));
    assertInstanceOf(NamespaceOutcome.NamespacePut.class, putAtLevel1(Kind.ULID));
  }

  private Outcome putAtLevel1(Kind kind) {
    return cluster
        .apply(
            new Envelope(
                n1.node(),
                n1.incarnation(),
                cluster.nowMillis(),
                cluster.nextNonce(),
                TenantId.DEFAULT,
                "",
                "",
                1,
                TestCommands.putNamespace(ORDERS, NamespaceRule.of(kind), Precondition.none())))
        .outcome();
  }
}
