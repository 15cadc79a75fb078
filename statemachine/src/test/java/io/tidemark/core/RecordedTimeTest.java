package io.tidemark.core;

import static io.tidemark.core.TestCluster.BEGIN_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries arrive 13 seconds after the last periodic clock reports. */
final class RecordedTimeTest {

  private static final long NOW = BEGIN_MILLIS + 13_000;
  private static final long HOUR = 3_600_000;
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N3 = new NodeName("n3");
  private static final Map<NodeName, Long> CORRECT = Map.of(N2, NOW, N3, NOW);
  private static final Command ACQUIRE =
      new LeaseCommand.Acquire(new NamespaceName("job"), "a", 5_000);

  private final TestCluster cluster = TestCluster.withTime();

  private static Outcome apply(
      TestCluster cluster, long ownMillis, Map<NodeName, Long> others, Command command) {
    IncarnationNumber incarnation = cluster.cluster().current().get(N1);
    Envelope envelope =
        cluster.envelope(
            N1, Objects.requireNonNull(incarnation), ownMillis, cluster.nextNonce(), command);
    Entry entry = new Entry(List.of(envelope), others);
    return cluster
        .store
        .write(tables -> ReplicatedState.apply(tables, cluster.nextPosition(), entry))
        .getFirst()
        .outcome();
  }

  private static <K extends Comparable<? super K>, V> List<V> rows(
      TestCluster cluster, TableId<K, V> table) {
    return cluster.store.read(view -> {
      List<V> rows = new ArrayList<>();
      view.table(table).scanAll((_, row) -> rows.add(row));
      return rows;
    });
  }

  private long lastEventMillis() {
    return rows(cluster, EventRecord.TABLE).getLast().timeMillis();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 30_000, HOUR, -HOUR})
  void anActionIsRecordedWithTheCorrectTimeRegardlessOfTheProposersClock(long error) {
    NamespaceRecord invoices =
        cluster
            .start("n1")
            .put(
                "invoices",
                SequenceRule.plain(SequenceMode.GAPLESS, 1, 1, 99, new RangeSize(1, 9)));
    Wanted early =
        new Wanted(invoices.name(), 1, true, new Place(PeriodLabel.NONE, TimeWindow.EMPTY));
    apply(
        cluster, NOW + error, CORRECT, TestCommands.openTransaction("t", List.of(early), "", HOUR));
    assertEquals(NOW, lastEventMillis());

    long later = NOW + 700;
    apply(
        cluster,
        later + error,
        Map.of(N2, later, N3, later),
        TestCommands.voidTransaction("t", ""));

    TransactionRecord voided = rows(cluster, TransactionRecord.TABLE).getFirst();
    assertEquals(NOW, voided.opening().millis());
    assertEquals(later, voided.ending().millis());
    assertEquals(later, lastEventMillis());
    assertEquals(later, rows(cluster, GapRecord.TABLE).getFirst().timeMillis());
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR, -HOUR, Long.MAX_VALUE, Long.MIN_VALUE})
  void oneWrongClockAmongThePeersHasNoEffect(long wrongMillis) {
    apply(cluster, NOW, Map.of(N2, NOW + wrongMillis, N3, NOW), ACQUIRE);
    assertEquals(NOW, cluster.cluster().replicatedTimeMillis());
  }

  @Test
  void theProposersClockCountsOnceAndNonVotersAreIgnored() {
    apply(cluster, NOW, Map.of(N1, NOW, new NodeName("listener"), NOW), ACQUIRE);
    assertEquals(BEGIN_MILLIS, cluster.cluster().replicatedTimeMillis());
  }

  @Test
  void aProposerWithAFastClockExtendsALeaseByAtMostASecond() {
    Outcome outcome = apply(cluster, NOW + HOUR, CORRECT, ACQUIRE);
    assertEquals(
        NOW + 6_000, assertInstanceOf(LeaseOutcome.Leased.class, outcome).lease().endMillis());
  }

  @Test
  void aLeaseDoesNotExpireEarlyIfTheOtherClocksAreUnknownOrBehind() {
    Outcome outcome = apply(cluster, NOW, Map.of(N2, NOW - HOUR), ACQUIRE);
    assertEquals(
        NOW + 5_000, assertInstanceOf(LeaseOutcome.Leased.class, outcome).lease().endMillis());
  }

  @Test
  void levelFiveIgnoresTheClocksOfAnEntryAndDatesEventsByTheProposer() {
    TestCluster without = TestCluster.withTime();
    without.changeFeatureLevel(5);
    cluster.changeFeatureLevel(5);

    assertEquals(apply(without, NOW, Map.of(), ACQUIRE), apply(cluster, NOW, CORRECT, ACQUIRE));

    assertEquals(without.dump(), cluster.dump());
    assertEquals(without.cluster(), cluster.cluster());
    assertEquals(BEGIN_MILLIS, cluster.cluster().replicatedTimeMillis());
    assertEquals(NOW, lastEventMillis());
  }

  @Test
  void everyInitialMemberGetsOneStartEvent() {
    List<EventRecord> events = rows(cluster, EventRecord.TABLE);
    assertEquals(3, events.size());
    for (int i = 1; i <= 3; i++) {
      String line = events.get(i - 1).line();
      String expected =
          "\"principal\":\"node:n%d\",\"action\":\"node.started\",\"object\":\"n%d\""
              .formatted(i, i);
      assertTrue(line.contains(expected), line);
      assertEquals(BEGIN_MILLIS, events.get(i - 1).timeMillis());
    }
  }

  @Test
  void anUpgradeFromLevelFiveKeepsItsEventsAndRepeatsNoStart() {
    TestCluster old = new TestCluster();
    for (NodeName node : List.of(N1, N2, N3)) {
      Command register = new IncarnationCommand.RegisterIncarnation("old", null, 5);
      old.apply(old.envelope(node, IncarnationNumber.NONE, NOW, old.nextNonce(), register));
    }
    assertEquals(1, rows(old, EventRecord.TABLE).size());

    List.of("n1", "n2", "n3").forEach(old::start);

    assertEquals(FeatureLevel.LATEST, old.cluster().featureLevel());
    assertEquals(4, rows(old, EventRecord.TABLE).size());
  }
}
