package io.tidemark.node.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.Risk.Cause;
import io.tidemark.node.operate.TenantReport.Quota;
import io.tidemark.node.operate.TenantReport.QuotaUse;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class StateSurveyTest {

  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();
  private final TestingNode node = new TestingNode();
  private final NamespaceWatch watch =
      new NamespaceWatch(node.log.store()::read, scans, node.clock, node.ticker);
  private final StateSurvey survey =
      new StateSurvey(node.log.store()::read, scans, watch, node.ticker);

  StateSurveyTest() {
    node.reportMovesTo(watch);
  }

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
  void findsSequencesNearTheirEndAmongManyTheMostUrgentFirst() {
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
    assertEquals(List.of("z-none " + Cause.EXHAUSTED, "a-few " + Cause.FEW_VALUES), risks());
  }

  @Test
  void theFixOfAFullSequenceNamesTheFieldsThatLimitIt() {
    node.setFeatureLevel(FeatureLevel.ID_RESTRICTIONS);
    nearlyFull("a", "A{seq:2}", SequenceRule.VALUE_MAX);
    nearlyFull("b", "B{seq:2}", 99);
    nearlyFull("c", "C{seq:6}", 99);
    nearlyFull("d", "D{opaque:2}", 99);
    nearlyFull("e", "E{seq:2}{epoch}", SequenceRule.VALUE_MAX);

    assertEquals(
        List.of(
            "'template=A{seq:2+}'",
            "max=NEW_MAX 'template=B{seq:2+}'",
            "max=NEW_MAX",
            "",
            "template=NEW_TEMPLATE"),
        survey.report().orElseThrow().risks().stream()
            .map(risk -> risk.fix().orElseThrow().arguments())
            .toList());
  }

  private void nearlyFull(String name, String template, long max) {
    node.put(
        name,
        SequenceRule.plain(SequenceMode.RANGE, 1, 1, max, new RangeSize(1, 1))
            .withTemplate(template, Reset.NONE, "UTC"));
    assertInstanceOf(
        LineOutcome.class,
        node.outcomeOf(
            TestCommands.raiseHighWaterMark(new NamespaceName(name), PeriodLabel.NONE, 95)));
  }

  @Test
  void aShorterRetentionIsARiskUntilItIsTakenBack() {
    NamespaceRule rule = NamespaceRule.of(Kind.ULID);
    node.put("payments", rule);
    assertInstanceOf(
        IdempotentOutcome.RefBound.class,
        node.outcomeOf(
            new IdempotentCommand.BindId("order-1", new NamespaceName("payments"), "id", null)));

    node.put("payments", rule.withRetention(60_000));
    assertEquals(List.of("payments " + Cause.RETENTION_SHORTENS), risks());

    node.put("payments", rule);
    assertEquals(List.of(), risks());
  }

  @Test
  void reportsQuotaUseAndStartsEachDayAtZero() {
    asRoot(new AccessCommand.PutTenant(TenantId.DEFAULT, new TenantLimits(5, 100, 0)));
    for (int i = 0; i < 1_001; i++) {
      node.put("n" + i, NamespaceRule.of(Kind.ULID));
    }
    long namespaces = node.log.store().read(view -> view.table(NamespaceRecord.TABLE).rows());
    asRoot(new AccessCommand.PutTenant(TenantId.DEFAULT, new TenantLimits(5, 100, 2_000)));
    asRoot(new AccessCommand.TakeQuota(95, 95));
    assertEquals(
        List.of(
            new QuotaUse(TenantId.DEFAULT, Quota.IDS_PER_DAY, 95, 100),
            new QuotaUse(TenantId.DEFAULT, Quota.NAMESPACES, namespaces, 2_000)),
        survey.tenants().orElseThrow().quotas());

    advance(Duration.ofDays(1));
    assertEquals(0, survey.tenants().orElseThrow().quotas().getLast().used());
  }

  @Test
  void reportsTheNextKeyToExpireButNoTemporaryOrExpiredOne() {
    Instant created = node.clock.instant();
    for (int days : List.of(0, 1, 9, 2)) {
      ApiKeyText key =
          ApiKeyText.of(
              new AccessKeyId(String.valueOf(days).repeat(AccessKeyId.LENGTH)),
              new byte[ApiKeyText.SECRET_BYTES]);
      Grants grants = new Grants(List.of(new Grant(Role.ISSUER, List.of(NamePattern.ANY))));
      assertInstanceOf(
          AccessOutcome.class,
          asRoot(
              new AccessCommand.CreateKey(
                  key.id(),
                  key.hash(),
                  "",
                  grants,
                  List.of(),
                  0,
                  Duration.ofDays(days).toMillis())));
    }
    assertEquals(created.plus(Duration.ofDays(2)), nextKeyExpiry());

    advance(Duration.ofDays(3));
    assertEquals(created.plus(Duration.ofDays(9)), nextKeyExpiry());
  }

  private Outcome asRoot(AccessCommand command) {
    ApiKeyText root =
        ApiKeyText.of(
            new AccessKeyId("a".repeat(AccessKeyId.LENGTH)), new byte[ApiKeyText.SECRET_BYTES]);
    node.outcomeOf(new AccessCommand.BootstrapAccess(root.id(), root.hash()));
    RequestContext context = new RequestContext(TenantId.DEFAULT, "key:" + root.id(), "");
    return assertInstanceOf(Proposal.Decided.class, node.proposer.propose(command, context).join())
        .outcome();
  }

  private Instant nextKeyExpiry() {
    return survey.tenants().orElseThrow().keys().getFirst().end();
  }

  /** Moves replicated time, which takes a command. */
  private void advance(Duration time) {
    node.clock.stepMillis(time.toMillis());
    node.put("later", NamespaceRule.of(Kind.ULID));
  }

  @Test
  void aStoppingNodeDoesNotReadItsStore() {
    scans.close();
    node.log.store().close();
    assertEquals(Optional.empty(), survey.report());
    assertEquals(Optional.empty(), survey.tenants());
  }
}
