package io.tidemark.node.namespace.decode;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceReadService.LineStatus;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.PreviewService;
import io.tidemark.node.namespace.PreviewService.Preview;
import io.tidemark.node.namespace.decode.Reading.Printed;
import io.tidemark.node.namespace.mark.MarkService.Raise;
import io.tidemark.node.namespace.mark.MarkService.Raised;
import io.tidemark.node.namespace.mark.TestingMarks;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.PrintedId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Decoding, previewing and raising the mark of template IDs. None of these reserves anything. */
class TemplateDecodingTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");

  private static final SequenceRule DAILY =
      SequenceRule.DEFAULT.withTemplate(
          "ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}", Reset.DAILY, "UTC");

  private static final SequenceRule OPAQUE =
      SequenceRule.DEFAULT.withTemplate("V-{opaque:8}", Reset.NONE, "UTC");

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);
  private final DecodingService service = new DecodingService(node.state, node.context.printing());
  private final NamespaceService namespaces =
      new NamespaceService(
          new ClientCommands(node.proposer, node.leaderTracker),
          new FakePeers(),
          node.state,
          node.load.scans(),
          node.limits,
          node.clock);
  private final PreviewService previews =
      new PreviewService(node.state, node.load.scans(), node.clock, node.context.printing());
  private final NamespaceReadService reads =
      new NamespaceReadService(
          node.state,
          node.load.scans(),
          node.clock,
          node.context.printing(),
          new NamespaceWatch(node.log.store()::read, node.load.scans(), node.clock, node.ticker));

  private List<String> issued(int count) {
    IdGenerator generator = generators.ofNamespace(key("orders"));
    if (generator == null) {
      throw new AssertionError("no generator");
    }
    return ids(node.issue(generator, count));
  }

  private List<Reading> readings(String id, Optional<NamespaceName> namespace) {
    return get(later(() -> service.decode(RequestContext.ofNode(), id, namespace)));
  }

  private Preview preview(Optional<NamespaceRule> rule) {
    return get(
        later(() -> previews.preview(RequestContext.ofNode(), ORDERS, rule, false, null, null)));
  }

  private Reading.Value reading(String id) {
    return assertInstanceOf(Reading.Value.class, readings(id, Optional.of(ORDERS)).getFirst());
  }

  private static PrintedId printed(Reading.Value reading) {
    return reading.printed().map(Printed::id).orElseThrow();
  }

  @Test
  void aFormattedIdYieldsItsValuePeriodCheckDigitAndRange() {
    node.put("orders", DAILY);
    List<String> ids = issued(3);
    assertEquals("ORD-20260101-00000003", ids.getLast().substring(0, 21));
    Reading.Value reading = reading(ids.getLast());
    assertEquals(3, reading.value());
    assertEquals(Optional.of("2026-01-01"), printed(reading).period().map(Period::label));
    assertEquals(PrintedId.Check.VALID, printed(reading).check());
    assertEquals(1, reading.origin().orElseThrow().range().first());
    assertEquals(Optional.of(new NodeName("n1")), reading.origin().orElseThrow().node());
    assertEquals(List.of(reading), readings(ids.getLast(), Optional.empty()));
  }

  @Test
  void aCallerWithAccessOnlyToOtherNamespacesDoesNotLearnTheNamespaceOfAnId() {
    node.put("orders", DAILY);
    String id = issued(1).getFirst();
    Grants grants =
        new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern("refunds")))));
    Caller reader =
        new Caller(
            new Principal("key:reader"),
            TenantId.DEFAULT,
            grants,
            false,
            "",
            "",
            IdQuota.UNLIMITED);
    Problem refusal =
        problemOf(() -> service.decode(new RequestContext(reader, ""), id, Optional.empty()));
    assertEquals(Problem.Code.ID_INVALID, refusal.code());
  }

  @Test
  void aTamperedIdIsReportedAsSuchAndTracedToNoRange() {
    node.put("orders", DAILY);
    String id = issued(1).getFirst();
    char last = id.charAt(id.length() - 1);
    String tampered = id.substring(0, id.length() - 1) + (last == '9' ? '0' : (char) (last + 1));
    Reading.Value reading = reading(tampered);
    assertEquals(PrintedId.Check.INVALID, printed(reading).check());
    assertEquals(Optional.empty(), reading.origin());
  }

  @Test
  void textThatTheTemplateCannotProduceIsRejected() {
    node.put("orders", DAILY);
    assertEquals(
        Problem.Code.ID_INVALID,
        problemOf(() -> service.decode(RequestContext.ofNode(), "7", Optional.of(ORDERS))).code());
  }

  @Test
  void anOpaqueIdHidesItsValueButCanBeDecoded() {
    node.put("orders", OPAQUE);
    List<String> ids = issued(100);
    assertEquals(100, new HashSet<>(ids).size());
    for (int i = 0; i < ids.size(); i++) {
      assertNotEquals("V-%08d".formatted(i + 1), ids.get(i));
      Reading.Value reading = reading(ids.get(i));
      assertEquals(i + 1, reading.value());
    }
  }

  @Test
  void aPreviewShowsExactlyWhatIsIssuedNextAndReservesNothing() {
    node.put("orders", OPAQUE);
    Preview preview = preview(Optional.empty());
    assertEquals(10, preview.examples().size());
    assertEquals(preview, preview(Optional.empty()));
    assertEquals(preview.examples(), issued(10));
  }

  @Test
  void aRuleCanBePreviewedForANamespaceThatDoesNotExist() {
    Preview preview = preview(Optional.of(NamespaceRule.of(DAILY)));
    assertEquals(Optional.of("2026-01-01"), preview.period());
    assertTrue(preview.examples().getFirst().startsWith("ORD-20260101-00000001-"));
    assertEquals(
        Problem.Code.NAMESPACE_NOT_FOUND, problemOf(() -> preview(Optional.empty())).code());
    SequenceRule few = SequenceRule.plain(DAILY.mode(), 1, 1, 3, new RangeSize(1, 1));
    assertEquals(List.of("1", "2", "3"), preview(Optional.of(NamespaceRule.of(few))).examples());
  }

  @Test
  void anUnknownTimeZoneIsRejectedWithAFieldError() {
    NamespaceRule rule =
        NamespaceRule.of(DAILY.withTemplate(DAILY.template(), Reset.DAILY, "Europe/Atlantis"));
    Problem refused =
        problemOf(() ->
            namespaces.put(
                RequestContext.ofNode(),
                ORDERS,
                rule,
                Precondition.none(),
                false,
                new NamespaceService.Options(false, false)));
    assertEquals("zone", refused.faults().getFirst().field());
    assertEquals("zone", problemOf(() -> preview(Optional.of(rule))).faults().getFirst().field());
  }

  @Test
  void theHighWaterMarkOfASinglePeriodCanBeRaised() {
    node.put("orders", DAILY);
    Raised raised = raise(Optional.of("2026-01-01"), 500);
    String next = issued(1).getFirst();
    assertEquals(new Raised(1, 500, false, next, List.of()), raised);
    assertTrue(next.startsWith("ORD-20260101-00000500-"));
    assertEquals(
        "period", problemOf(() -> raise(Optional.empty(), 500)).faults().getFirst().field());
    assertEquals(
        "period", problemOf(() -> raise(Optional.of("2026"), 500)).faults().getFirst().field());
    assertEquals(
        "period", problemOf(() -> raise(Optional.of("2026-01-03"), 5)).faults().getFirst().field());
  }

  private Raised raise(Optional<String> period, long to) {
    return get(
        later(() ->
            TestingMarks.of(node, new FakePeers())
                .raise(RequestContext.ofNode(), ORDERS, new Raise(period, "", to, ""), null)));
  }

  @Test
  void aNamespaceReportsItsRemainingCapacityAndForecastExhaustion() {
    node.put("orders", SequenceRule.plain(DAILY.mode(), 1, 1, 1_000, new RangeSize(10, 10)));
    LineStatus fresh = status();
    assertEquals(1_000, fresh.left());
    assertEquals(Optional.empty(), fresh.exhausted());
    issued(1);
    node.clock.stepMillis(10_000);
    issued(10);
    node.clock.stepMillis(10_000);
    issued(10);
    LineStatus status = status();
    assertTrue(status.left() < 1_000);
    long seconds = (status.exhausted().orElseThrow().toEpochMilli() - node.clock.millis()) / 1_000;
    assertTrue(seconds > 100 && seconds < 5_000, "forecast in " + seconds + " s");
  }

  @Test
  void valuesThatWereNeverRequestedDoNotShortenTheForecast() {
    node.put("orders", SequenceRule.plain(DAILY.mode(), 1, 1, 2_000, new RangeSize(10, 10)));
    issued(1);
    node.clock.stepMillis(10_000);
    issued(10);
    raise(Optional.empty(), 1_000);
    node.clock.stepMillis(10_000);
    issued(10);
    long seconds =
        (status().exhausted().orElseThrow().toEpochMilli() - node.clock.millis()) / 1_000;
    assertTrue(seconds >= 900, "a thousand values at one a second, in " + seconds + " s");
  }

  @Test
  void theRateCoversOnlyTheLastMinutes() {
    node.put("orders", SequenceRule.plain(DAILY.mode(), 1, 1, 1_000_000, new RangeSize(10, 10)));
    assertEquals(0, status().perSecond());
    for (int i = 0; i < 10; i++) {
      issued(10);
      node.clock.stepMillis(10_000);
    }
    assertEquals(1, status().perSecond(), 0.5);

    for (int i = 0; i < 40; i++) {
      node.clock.stepMillis(10_000);
      var _ = node.outcomeOf(new IncarnationCommand.ReportClock());
    }
    assertEquals(0, status().perSecond());
  }

  private LineStatus status() {
    Listed listed =
        get(later(() -> reads.get(RequestContext.ofNode(), ORDERS, Consistency.LINEARIZABLE)));
    return listed.line().orElseThrow();
  }
}
