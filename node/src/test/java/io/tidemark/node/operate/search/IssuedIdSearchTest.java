package io.tidemark.node.operate.search;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.log.TestingClock.START_MILLIS;
import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.operate.search.NumberStatus.Place;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import io.tidemark.property.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A search without a namespace tells the truth about IDs that have no document. */
final class IssuedIdSearchTest {

  private static final RequestContext SHOP = new RequestContext(TenantId.DEFAULT, "shop", "");
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  @AutoClose private final JobThread scans = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans();

  /** An ID, and when and where it was issued. */
  private record Issued(String id, String namespace, Kind kind, long millis, NodeName node) {}

  /** Two nodes, and a gapless counter that has issued nothing. */
  private final class Cluster {
    final TestingNode first = new TestingNode();
    final List<TestingNode> nodes = List.of(first, first.sibling("n2"));
    final List<IdGenerators> generators =
        nodes.stream()
            .map(node -> new IdGenerators(node.context, node::live, START_MILLIS))
            .toList();

    Cluster() {
      first.put("books", SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS));
    }

    Issued issue(int index, String namespace) {
      TestingNode node = nodes.get(index);
      var generator = generators.get(index).ofNamespace(key(namespace));
      return new Issued(
          id(node.issue(generator, 1)),
          namespace,
          generator.kind(),
          node.clock.millis(),
          new NodeName("n" + (index + 1)));
    }

    void passSeconds(int seconds) {
      first.ticker.advanceMillis(seconds * 1_000L);
      nodes.forEach(node -> node.clock.stepMillis(seconds * 1_000L));
      first.outcomeOf(new IncarnationCommand.ReportClock());
    }

    List<Match> find(RequestContext context, String text) {
      DecodingService decoding = new DecodingService(first.state, first.context.printing());
      SearchService search =
          new SearchService(first.state, scans, decoding, first.context.printing());
      return get(later(() -> search.find(context, text, Optional.empty()))).matches();
    }

    Reading.Snowflake only(String id) {
      List<Match> matches = find(SHOP, id);
      assertEquals(1, matches.size(), matches::toString);
      assertFalse(assertInstanceOf(Match.OfId.class, matches.getFirst()).isAmbiguous());
      return snowflake(matches.getFirst());
    }
  }

  @Test
  void everyIssuedIdIsFoundWithItsTimeAndNodeAndIsNeverCalledUnissued() {
    forAll(
        100,
        any -> {
          Cluster cluster = new Cluster();
          List<String> names = List.of("a", "b", "c");
          names.forEach(name -> cluster.first.put(name, anyRule(any, name)));
          List<Issued> all = new ArrayList<>();
          for (int i = 0; i < 4; i++) {
            cluster.passSeconds(any.intIn(1, 600));
            all.add(cluster.issue(any.intIn(0, 1), names.get(any.intIn(0, 2))));
          }
          cluster.passSeconds(any.intIn(0, 600));

          for (Issued issued : all) {
            List<Match> matches = cluster.find(SHOP, issued.id());
            String both = issued + " " + matches;
            assertTrue(matches.stream().anyMatch(match -> isTrue(match, issued)), both);
            assertTrue(isTrue(matches.getFirst(), issued) || isRival(matches.getFirst()), both);
          }
        });
  }

  private static boolean isTrue(Match match, Issued issued) {
    if (match instanceof Match.OfNumber found) {
      return found.namespace().value().equals(issued.namespace())
          && found.number().place() == Place.UNRECORDED;
    }
    Reading reading = assertInstanceOf(Match.OfId.class, match).reading();
    Instant time = Instant.ofEpochMilli(issued.millis());
    Optional<NodeName> node = Optional.of(issued.node());
    return reading.kind() == issued.kind()
        && switch (reading) {
          case Reading.Stamped id -> id.time().equals(time) && id.node().equals(node);
          case Reading.Snowflake id -> id.time().equals(time) && id.node().equals(node);
          case Reading.Timestamp id ->
              id.time().equals(time)
                  && id.namespaces().contains(new NamespaceName(issued.namespace()));
          case Reading.Random _ -> true;
          case Reading.Respelled _, Reading.Owned _, Reading.Value _ -> false;
        };
  }

  /** Another counter may have issued the same number, and another layout may fit as well. */
  private static boolean isRival(Match match) {
    return (match instanceof Match.OfNumber number && number.number().place() == Place.UNRECORDED)
        || (match instanceof Match.OfId id && id.isAmbiguous());
  }

  private static NamespaceRule anyRule(Inputs any, String name) {
    Kind kind = any.oneIn(2) ? any.of(Kind.SNOWFLAKE, Kind.SNOWFLAKE53) : any.of(Kind.values());
    return switch (kind) {
      case SEQUENCE ->
          NamespaceRule.of(
              any.booleanValue()
                  ? SequenceRule.DEFAULT
                  : SequenceRule.DEFAULT.withTemplate(name + "-{seq:6}", Reset.NONE, "UTC"));
      case TYPEID -> NamespaceRule.of(kind, new Form.Prefixed(any.of("", "user")));
      case UUID7, UUID4 ->
          NamespaceRule.of(kind, new Form.Rendered(any.of(UuidRendering.values())));
      case ULID, KSUID, NANOID, OBJECTID, TIMESTAMP -> NamespaceRule.of(kind);
      case SNOWFLAKE, SNOWFLAKE53 ->
          any.oneIn(5)
              ? NamespaceRule.of(kind)
              : NamespaceRule.of(kind, new Form.LaidOut(anyLayout(any, kind)));
    };
  }

  private static SnowflakeRule anyLayout(Inputs any, Kind kind) {
    int bits = kind == Kind.SNOWFLAKE ? SnowflakeLayout.BITS_MAX : SnowflakeLayout.BITS_MAX_53;
    int unitMillis = any.of(1, 10, 1_000);
    int timeBits = any.intIn(SnowflakeLayout.TIME_BITS_MIN, 46);
    int workerBits = any.intIn(2, Math.min(SnowflakeLayout.WORKER_BITS_MAX, bits - timeBits - 4));
    int sequenceBits =
        any.intIn(4, Math.min(SnowflakeLayout.SEQUENCE_BITS_MAX, bits - timeBits - workerBits));
    long ageMillisMax = Math.min(START_MILLIS, (1L << timeBits) * unitMillis - DAY_MILLIS);
    long epochMillis = START_MILLIS - any.longIn(0, ageMillisMax / unitMillis) * unitMillis;
    return new SnowflakeRule(
        epochMillis,
        unitMillis,
        timeBits,
        workerBits,
        sequenceBits,
        any.of(FieldOrder.values()),
        null);
  }

  @ParameterizedTest
  @EnumSource(SnowflakePreset.class)
  void aPresetIsFoundWithItsNamespaceTimeAndNode(SnowflakePreset preset) {
    SnowflakeRule rule = SnowflakeRule.of(preset.layout());
    assertFound(preset.needsEpoch() ? rule.since(START_MILLIS - 400 * DAY_MILLIS) : rule);
  }

  @Test
  void anotherEpochIsNotReadAsTheDefault() {
    assertFound(SnowflakeRule.of(SnowflakeLayout.DEFAULT).since(START_MILLIS - 30 * DAY_MILLIS));
  }

  private void assertFound(SnowflakeRule rule) {
    Cluster cluster = withSnowflakes(rule);
    Issued issued = cluster.issue(1, "flakes");

    Reading.Snowflake found = cluster.only(issued.id());
    assertEquals(Optional.of(new NamespaceName("flakes")), found.namespace());
    assertEquals(Instant.ofEpochMilli(issued.millis()), found.time());
    assertEquals(Optional.of(issued.node()), found.node());
  }

  @ParameterizedTest
  @EnumSource(names = {"SNOWFLAKE", "SNOWFLAKE53"})
  void aDefaultSnowflakeNamesItsNode(Kind kind) {
    Cluster cluster = new Cluster();
    cluster.first.put("flakes", NamespaceRule.of(kind));
    for (Issued issued : List.of(cluster.issue(0, "flakes"), cluster.issue(1, "flakes"))) {
      assertEquals(Optional.of(issued.node()), cluster.only(issued.id()).node());
    }
  }

  @Test
  void theNamespaceThatExistedAtTheTimeComesFirst() {
    SnowflakeRule rule = SnowflakeRule.of(SnowflakeLayout.DEFAULT);
    long epochMillis = START_MILLIS - 400 * DAY_MILLIS;
    Cluster cluster = withSnowflakes(rule.since(epochMillis));
    String id = cluster.issue(0, "flakes").id();
    cluster.passSeconds(330);
    cluster.first.put(
        "later",
        NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(rule.since(epochMillis + 300_000))));
    var _ = cluster.issue(0, "later");

    assertEquals(
        List.of("flakes", "later"),
        cluster.find(SHOP, id).stream()
            .map(match -> snowflake(match).namespace().orElseThrow().value())
            .toList());
  }

  @Test
  void layoutsThatFitEquallyAreAllShown() {
    SnowflakeRule rule = SnowflakeRule.of(SnowflakeLayout.DEFAULT);
    Cluster cluster = withSnowflakes(rule.since(SnowflakeLayout.EPOCH_DEFAULT_MILLIS + 60_000));
    cluster.passSeconds(300);

    List<Match> matches = cluster.find(SHOP, cluster.issue(0, "flakes").id());

    assertEquals(
        List.of(START_MILLIS + 300_000, START_MILLIS + 240_000),
        matches.stream().map(match -> snowflake(match).time().toEpochMilli()).toList());
    assertTrue(matches.stream().allMatch(IssuedIdSearchTest::isRival));
  }

  @Test
  void anIdOfThePreviousGeneratorHasItsTimeButNoNode() {
    SnowflakeLayout layout = SnowflakePreset.TWITTER.layout();
    Cluster cluster = withSnowflakes(SnowflakeRule.of(layout));
    cluster.issue(0, "flakes");
    long millis = START_MILLIS - 100 * DAY_MILLIS;

    Reading.Snowflake found =
        cluster.only(Long.toString(layout.encode(layout.tickAt(millis), 0, 1)));

    assertEquals(Instant.ofEpochMilli(millis), found.time());
    assertEquals(Optional.empty(), found.node());
  }

  @Test
  void theNextHolderOfAWorkerNumberIsNotNamedForEarlierIds() {
    Cluster cluster =
        withSnowflakes(
            SnowflakeRule.of(SnowflakePreset.TWITTER.layout()).withWorkers(new WorkerRange(7, 7)));
    Issued earlier = cluster.issue(0, "flakes");
    cluster.passSeconds(300);
    Issued later = cluster.issue(1, "flakes");

    assertEquals(Optional.empty(), cluster.only(earlier.id()).node());
    assertEquals(Optional.of(later.node()), cluster.only(later.id()).node());
  }

  @Test
  void theLayoutOfANamespaceThatTheCallerMayNotReadIsNotTried() {
    Cluster cluster = withSnowflakes(SnowflakeRule.of(SnowflakePreset.TWITTER.layout()));
    Grants grants = new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern("other")))));
    Caller caller =
        new Caller(
            new Principal("key:a"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED);

    assertEquals(
        List.of(), cluster.find(new RequestContext(caller, ""), cluster.issue(0, "flakes").id()));
  }

  private Cluster withSnowflakes(SnowflakeRule rule) {
    Cluster cluster = new Cluster();
    cluster.first.put("flakes", NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(rule)));
    return cluster;
  }

  private static Reading.Snowflake snowflake(Match match) {
    return assertInstanceOf(
        Reading.Snowflake.class, assertInstanceOf(Match.OfId.class, match).reading());
  }
}
