package io.tidemark.core.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EventRulesTest {

  private static final long DAY = 86_400_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");

  private List<EventRecord> events() {
    List<EventRecord> events = new ArrayList<>();
    cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((number, event) -> events.add(event));
      return events;
    });
    return events;
  }

  private EventRecord last() {
    return events().getLast();
  }

  /** Returns one field of an event. */
  private static String field(EventRecord event, String name) {
    Matcher field = Pattern.compile("\"%s\":\"([^\"]*)\"".formatted(name)).matcher(event.line());
    assertTrue(field.find(), event::line);
    return field.group(1);
  }

  private static String actionAndObject(EventRecord event) {
    return field(event, "action") + " " + field(event, "object");
  }

  @Test
  void eachChangeEmitsOneEventAndANoOpEmitsNone() {
    NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);
    assertEquals("namespace.created orders", actionAndObject(last()));
    int before = events().size();
    n1.put("orders", orders.rule());
    n1.propose(new IncarnationCommand.ReportClock());
    n1.propose(
        new NamespaceCommand.DeleteNamespace(new NamespaceName("nothing"), Precondition.none()));
    assertEquals(before, events().size());
  }

  @Test
  void onlyAHeldLeaseEmitsAReleaseEvent() {
    NamespaceName till = new NamespaceName("till");
    long token =
        n1.granted(LeaseOutcome.Leased.class, new LeaseCommand.Acquire(till, "a", 30_000))
            .lease()
            .token();
    n1.propose(new LeaseCommand.Release(till, token - 1));
    assertEquals("lease.acquired till", actionAndObject(last()));
    n1.propose(new LeaseCommand.Release(till, token));
    assertEquals("lease.released till", actionAndObject(last()));
  }

  @Test
  void eachEventContainsTheHashOfThePreviousOne() {
    n1.put("orders", SequenceRule.DEFAULT);
    n1.put("invoices", SequenceRule.DEFAULT);
    String hash = EventHead.NOTHING.hash();
    long number = 1;
    for (EventRecord event : events()) {
      assertEquals(hash, field(event, "prev"));
      assertEquals(EventChain.id(TestCluster.ID, number++), field(event, "id"));
      hash = EventChain.hash(event.line());
    }
    assertEquals(hash, cluster.store.read(EventHead::of).hash());
  }

  @Test
  void theEncodingOfAnEventIsStable() {
    Envelope deletion =
        new Envelope(
            n1.node(),
            n1.incarnation(),
            TestCluster.BEGIN_MILLIS,
            cluster.nextNonce(),
            TenantId.DEFAULT,
            "key:3fa9",
            "fünf \"5\"\n",
            1,
            new NamespaceCommand.DeleteNamespace(
                n1.put("orders", SequenceRule.DEFAULT).name(), Precondition.none()));
    EventRecord created = last();
    cluster.apply(deletion);
    assertEquals(
        "{\"id\":\"%s-%d\",\"prev\":\"%s\",\"time\":\"2027-01-15T08:00:00Z\",\"tenant\":\"default\",\"principal\":\"key:3fa9\",\"action\":\"namespace.deleted\",\"object\":\"orders\",\"outcome\":\"done\",\"request_id\":\"f\\u00fcnf \\\"5\\\"\\u000a\"}"
            .formatted(TestCluster.ID, events().size(), EventChain.hash(created.line())),
        last().line());
  }

  @Test
  void reservationsAreReportedOnceAMinute() {
    NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);
    IdRange first = n1.reserve(orders, 100);
    IdRange second = n1.reserve(orders, 50);
    assertEquals("namespace.created orders", actionAndObject(last()));
    cluster.passMillis(60_000);
    assertEquals("ids.reserved orders", actionAndObject(last()));
    assertEquals(Long.toString(first.first()), field(last(), "first"));
    assertEquals(Long.toString(second.end() - 1), field(last(), "last"));
    assertEquals("150", field(last(), "count"));
  }

  @Test
  void aLongBacklogOfSummariesIsReportedWhileNewOnesAreAdded() {
    List<NamespaceRecord> many =
        IntStream.range(0, 1_500).mapToObj(i -> n1.put("n" + i, SequenceRule.DEFAULT)).toList();
    many.forEach(namespace -> n1.reserve(namespace, 1));
    cluster.passMillis(60_000);

    many.forEach(namespace -> n1.reserve(namespace, 1));

    assertEquals(
        many.stream().map(namespace -> "ids.reserved " + namespace.name()).toList(),
        events().stream()
            .map(EventRulesTest::actionAndObject)
            .filter(text -> text.startsWith("ids."))
            .toList());
  }

  @Test
  void aPersonIsRecordedUnderAnErasablePseudonym() {
    Envelope put =
        n1.envelope(
            cluster.nextNonce(),
            TestCommands.putNamespace(
                new NamespaceName("orders"),
                NamespaceRule.of(SequenceRule.DEFAULT),
                Precondition.none()));
    String principal = "token:corp:ann@example.com";
    cluster.apply(
        new Envelope(
            put.proposer(),
            put.incarnation(),
            put.clockMillis(),
            put.nonce(),
            put.tenant(),
            principal,
            "r1",
            put.featureLevel(),
            put.command()));
    String name = field(last(), "principal");
    assertEquals(PersonRecord.nameOf(cluster.cluster(), principal), name);
    assertEquals(
        principal,
        cluster.find(view -> view.table(PersonRecord.TABLE).get(name)).orElseThrow().principal());
  }

  @Test
  void erasingAPersonWithAnInvalidNameIsRejected() {
    for (String name : List.of("", "person:", "person:" + "a".repeat(600), "key:3fa9")) {
      TestCluster.assertRejected(
          RejectionReason.PERSON_NOT_FOUND, n1.propose(new EventCommand.ErasePerson(name)));
    }
    assertNotEquals(
        PersonRecord.nameOf(cluster.cluster(), "token:corp:Jürgen"),
        PersonRecord.nameOf(cluster.cluster(), "token:corp:Jörgen"));
  }

  @Test
  void oldEventsAreDeletedAsNewOnesAreAdded() {
    n1.put("orders", SequenceRule.DEFAULT);
    int before = events().size();
    cluster.passMillis(91 * DAY);
    n1.put("invoices", SequenceRule.DEFAULT);
    n1.put("receipts", SequenceRule.DEFAULT);
    List<EventRecord> kept = events();
    assertTrue(kept.size() < before, "%d were kept".formatted(kept.size()));
    EventHead head = cluster.store.read(EventHead::of);
    assertEquals(kept.stream().mapToLong(event -> event.line().length()).sum(), head.characters());
    assertEquals(kept.getFirst().timeMillis(), head.firstMillis());
  }

  @Test
  void aRestoredClusterContinuesTheEventChainOfItsBackup() {
    n1.put("orders", SequenceRule.DEFAULT);
    cluster.apply(
        cluster.envelope(
            n1.node(),
            IncarnationNumber.NONE,
            cluster.nowMillis(),
            cluster.nextNonce(),
            TestCommands.registerIncarnation(
                "with a secret", ClusterSecret.of(new byte[ClusterSecret.BYTES]))));
    EventRecord last = last();
    String id = "00000000-0000-4000-8000-000000000001";
    cluster.store.writeOnly(tables ->
        new Restoration(id, 0, 0, new Cutoff(cluster.nowMillis(), 0), null, NamespaceBounds.NONE)
            .applyTo(tables));
    assertEquals("cluster.restored " + id, actionAndObject(last()));
    assertEquals(EventChain.hash(last.line()), field(last(), "prev"));
    assertEquals(TestCluster.ID, field(last(), "from"));
  }
}
