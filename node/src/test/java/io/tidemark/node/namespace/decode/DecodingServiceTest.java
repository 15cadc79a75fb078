package io.tidemark.node.namespace.decode;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.layout.InstanceField;
import io.tidemark.layout.KsuidLayout;
import io.tidemark.layout.KsuidText;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UlidLayout;
import io.tidemark.layout.UlidText;
import io.tidemark.layout.Uuid7Layout;
import io.tidemark.layout.UuidText;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.support.ClusterKey;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DecodingServiceTest {

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);
  private final DecodingService service = new DecodingService(node.state, node.context.printing());

  private String issued(@Nullable IdGenerator generator) {
    if (generator == null) {
      throw new AssertionError("no generator");
    }
    return id(node.issue(generator, 1));
  }

  private List<Reading> decode(String id, String namespace) {
    Optional<NamespaceName> name =
        namespace.isEmpty() ? Optional.empty() : Optional.of(new NamespaceName(namespace));
    return get(later(() -> service.decode(RequestContext.ofNode(), id, name)));
  }

  private List<Reading> readings(String id, String namespace) {
    return decode(id, namespace);
  }

  private Reading.Stamped stamped(String id) {
    return assertInstanceOf(Reading.Stamped.class, readings(id, "").getFirst());
  }

  private Reading.Value value(String id) {
    return assertInstanceOf(Reading.Value.class, readings(id, "orders").getFirst());
  }

  @Test
  void aUuid7YieldsItsTimeAndIncarnationAndTheRegistryYieldsItsNode() {
    InstanceField field = new InstanceField(ClusterKey.of(FakeLog.CLUSTER_ID));
    long counter = 42;
    String id =
        UuidText.format(
            Uuid7Layout.most(TestingClock.START_MILLIS, (int) counter),
            Uuid7Layout.least((int) counter, field.encode(1), 0));
    assertEquals(
        List.of(
            new Reading.Stamped(
                Kind.UUID7,
                Instant.ofEpochMilli(TestingClock.START_MILLIS),
                node.context.incarnation(),
                counter,
                Optional.of(new NodeName("n1")),
                Optional.empty(),
                Optional.empty())),
        readings(id, ""));
  }

  @Test
  void aUlidASnowflakeAndAUuid4AreRecognized() {
    assertEquals(Kind.ULID, readings(issued(generators.ofKind(Kind.ULID)), "").getFirst().kind());
    assertEquals(Kind.UUID4, readings(issued(generators.ofKind(Kind.UUID4)), "").getFirst().kind());
    List<Reading> number = readings(issued(generators.ofKind(Kind.SNOWFLAKE)), "");
    assertEquals(
        List.of(Kind.SNOWFLAKE, Kind.SEQUENCE), number.stream().map(Reading::kind).toList());
    assertEquals(0, assertInstanceOf(Reading.Snowflake.class, number.getFirst()).worker());
  }

  @Test
  void theOtherKindsAreRecognizedAndTheirFieldsDecoded() {
    InstanceField field = new InstanceField(ClusterKey.of(FakeLog.CLUSTER_ID));
    Reading.Stamped ksuid =
        stamped(
            KsuidText.format(
                KsuidLayout.seconds(TestingClock.START_MILLIS),
                KsuidLayout.most(TestingClock.START_MILLIS, 42, field.encode(1), 0),
                7));
    assertEquals(Kind.KSUID, ksuid.kind());
    assertEquals(Instant.ofEpochMilli(TestingClock.START_MILLIS), ksuid.time());
    assertEquals(Optional.of(new NodeName("n1")), ksuid.node());
    Reading.Stamped objectId = stamped(issued(generators.ofKind(Kind.OBJECTID)));
    assertEquals(Kind.OBJECTID, objectId.kind());
    assertEquals(Instant.ofEpochMilli(TestingClock.START_MILLIS), objectId.time());
    assertEquals(
        Kind.NANOID, readings(issued(generators.ofKind(Kind.NANOID)), "").getFirst().kind());
    assertEquals(
        List.of(Kind.SNOWFLAKE53, Kind.SNOWFLAKE, Kind.SEQUENCE),
        readings(issued(generators.ofKind(Kind.SNOWFLAKE53)), "").stream()
            .map(Reading::kind)
            .toList());
  }

  @Test
  void aTypeidIsDecodedWithItsPrefixAndRejectedByANamespaceWithAnotherPrefix() {
    node.put("users", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")));
    node.put("orders", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("order")));
    String id = issued(generators.ofNamespace(key("users")));
    assertEquals(List.of(Kind.TYPEID), readings(id, "").stream().map(Reading::kind).toList());
    assertEquals(Optional.of("user"), stamped(id).prefix());
    assertEquals(readings(id, ""), readings(id, "users"));
    assertEquals(Problem.Code.ID_INVALID, problemOf(() -> decode(id, "orders")).code());
  }

  @Test
  void aUlidOrTypeidIsShownAsAUuidAndReadBackInItsNamespace() {
    node.put("events", NamespaceRule.of(Kind.ULID));
    node.put("users", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")));
    String ulidBits = "01991f3c-5a80-6087-c5a3-b9a5b8a0a778";
    assertRoundTrip("events", "01K4FKRPM0C23WB8XSMPWA19VR", ulidBits);
    assertRoundTrip(
        "users", "user_01k4fkrpm0fh0v5haht2wy197q", "01991f3c-5a80-7c41-b2c5-51d0b9e0a4f7");
    assertEquals(Problem.Code.ID_INVALID, problemOf(() -> decode(ulidBits, "users")).code());
    assertEquals(Problem.Code.ID_INVALID, problemOf(() -> decode(ulidBits, "")).code());
  }

  private void assertRoundTrip(String namespace, String id, String uuid) {
    assertEquals(Optional.of(uuid), stamped(id).uuid());
    for (String text : List.of(uuid, "{" + uuid + "}", "0x" + uuid.replace("-", ""))) {
      assertEquals(List.of(new Reading.Respelled(id, stamped(id))), readings(text, namespace));
    }
  }

  /** Some of these ULIDs also have the version and variant of a UUID. */
  @Test
  void theUuidOfThisClustersUlidIsReadBackWithoutANamespace() {
    int instance = new InstanceField(ClusterKey.of(FakeLog.CLUSTER_ID)).encode(1);
    for (int version = 0; version < 16; version++) {
      int counter = (version << 18) | 0b10_0000;
      String id =
          UlidText.format(
              UlidLayout.most(TestingClock.START_MILLIS, counter),
              UlidLayout.least(counter, instance, 0));
      Reading.Stamped ulid = stamped(id);
      assertEquals(
          new Reading.Respelled(id, ulid), readings(ulid.uuid().orElseThrow(), "").getLast());
    }
  }

  @Test
  void aSnowflakeIsDecodedWithTheLayoutOfItsNamespace() {
    node.put(
        "flakes",
        NamespaceRule.of(
            Kind.SNOWFLAKE,
            new Form.LaidOut(SnowflakeRule.of(SnowflakePreset.SONYFLAKE.layout()))));
    String id = issued(generators.ofNamespace(key("flakes")));
    List<Reading> readings = readings(id, "flakes");
    assertEquals(
        List.of(
            new Reading.Snowflake(
                Kind.SNOWFLAKE,
                Instant.ofEpochMilli(TestingClock.START_MILLIS),
                0,
                0,
                List.of(new NamespaceName("flakes")),
                true,
                Optional.of(new NodeName("n1")))),
        readings);
    assertEquals(readings.getFirst(), readings(id, "").getFirst());
  }

  @Test
  void aTypeidWithoutAPrefixComesBeforeTheUlidOfItsBits() {
    node.put("bare", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("")));
    for (String id :
        List.of(issued(generators.ofNamespace(key("bare"))), "01h455vb4pex5vsknk084sn02q")) {
      assertEquals(
          List.of(Kind.TYPEID, Kind.ULID), readings(id, "").stream().map(Reading::kind).toList());
    }
  }

  @Test
  void aUlidOfThisClusterComesFirstInLowerCaseToo() {
    int instance = new InstanceField(ClusterKey.of(FakeLog.CLUSTER_ID)).encode(1);
    int counter = (7 << 18) | 0b10_0000; // The version and variant of a TypeID.
    String id =
        UlidText.format(
            UlidLayout.most(TestingClock.START_MILLIS, counter),
            UlidLayout.least(counter, instance, 0));
    assertEquals(
        List.of(Kind.ULID, Kind.TYPEID),
        readings(id.toLowerCase(Locale.ROOT), "").stream().map(Reading::kind).toList());
  }

  @Test
  void aSequenceValueIsTracedToItsRange() {
    node.put(
        "orders", SequenceRule.plain(SequenceMode.RANGE, 10, 10, 100_000, new RangeSize(5, 5)));
    IdGenerator generator = generators.ofNamespace(key("orders"));
    for (int i = 0; i < 6; i++) {
      issued(generator);
    }
    Origin origin = value("60").origin().orElseThrow();
    assertEquals(60, value("60").value());
    assertEquals(new IdRange(60, 110, 10), origin.range());
    assertEquals(node.context.incarnation(), origin.incarnation());
    assertEquals(Optional.of(new NodeName("n1")), origin.node());
    assertEquals(Optional.empty(), value("61").origin());
    assertEquals(Optional.empty(), value("90000").origin());
  }

  @Test
  void anIdFromOutsideTheNamespaceIsRejected() {
    node.put("orders", SequenceRule.DEFAULT);
    String uuid = issued(generators.ofKind(Kind.UUID7));
    assertEquals(Problem.Code.ID_INVALID, problemOf(() -> decode(uuid, "orders")).code());
    assertEquals(Problem.Code.ID_INVALID, problemOf(() -> decode("not an id", "")).code());
  }

  @Test
  void anUnknownNamespaceIsReportedOnlyAfterALinearizableRead() {
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problemOf(() -> decode("1", "late")).code());
    assertEquals(1, node.log.readCount());
    node.log.reads(() -> {
      node.put("late", SequenceRule.DEFAULT);
      return new ReadPoint.Reached(node.log.store().read(view -> view.cluster().applied()));
    });
    assertEquals(Kind.SEQUENCE, readings("1", "late").getFirst().kind());
    assertTrue(node.log.readCount() == 2);
  }

  /** A follower may not have applied the latest commits. */
  @Test
  void aJustIssuedIdIsTracedToItsRangeOnALaggingNode() {
    TestingNode behind = new TestingNode();
    AtomicBoolean caughtUp = new AtomicBoolean();
    StateReader lagging =
        new StateReader() {
          @Override
          public <R> R read(Function<? super View, R> query) {
            return (caughtUp.get() ? node : behind).log.store().read(query);
          }
        };
    node.log.reads(() -> {
      caughtUp.set(true);
      return new ReadPoint.Reached(node.log.store().read(view -> view.cluster().applied()));
    });
    DecodingService requested =
        new DecodingService(
            new ClusterState(lagging, node.log, node.leaderTracker), node.context.printing());
    SequenceRule templated = SequenceRule.DEFAULT.withTemplate("A-{seq:8}", Reset.NONE, "UTC");
    for (TestingNode either : List.of(behind, node)) {
      either.put("orders", SequenceRule.DEFAULT);
      either.put("printed", templated);
    }
    String plain = issued(generators.ofNamespace(key("orders")));
    String printed = issued(generators.ofNamespace(key("printed")));
    int reads = 0;
    for (String namespace : List.of("orders", "printed", "")) {
      caughtUp.set(false);
      String id = namespace.equals("orders") ? plain : printed;
      Optional<NamespaceName> name =
          namespace.isEmpty() ? Optional.empty() : Optional.of(new NamespaceName(namespace));
      for (int i = 0; i < 2; i++) {
        Reading.Value value =
            assertInstanceOf(
                Reading.Value.class,
                get(later(() -> requested.decode(RequestContext.ofNode(), id, name))).getFirst());
        assertEquals(
            Optional.of(new NodeName("n1")), value.origin().flatMap(Origin::node), namespace);
      }
      assertEquals(++reads, node.log.readCount(), "one read, and none once it is applied");
    }
  }

  @Test
  void anUnrecordedIdIsDecodedWithoutItsRangeIfThereIsNoQuorum() {
    node.put("orders", SequenceRule.DEFAULT);
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertEquals(Optional.empty(), value("5").origin());
    assertEquals(0, node.log.readCount());
  }

  @Test
  void anIdReservedLongAgoIsDecodedWithoutAQuorum() {
    node.put(
        "orders", SequenceRule.plain(SequenceMode.RANGE, 10, 10, 100_000, new RangeSize(5, 5)));
    issued(generators.ofNamespace(key("orders")));
    for (String id : List.of("10", "11", "5", "100010")) {
      assertEquals(id.equals("10"), value(id).origin().isPresent(), id);
    }
    assertEquals(0, node.log.readCount());
  }
}
