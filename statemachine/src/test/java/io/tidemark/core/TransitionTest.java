package io.tidemark.core;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Notes;
import io.tidemark.store.MemoryStore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Commands are atomic. */
final class TransitionTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");

  private record State(Map<String, String> rows, ClusterRecord cluster) {

    static State of(MemoryStore store) {
      return store.read(
          view -> new State(TestCluster.dump(view), StableClusterFields.of(view.cluster())));
    }
  }

  @Test
  void aRejectedCommandChangesOnlyClocks() {
    forAll(
        100,
        any -> {
          try (MemoryStore store = new MemoryStore()) {
            RandomTraffic traffic = new RandomTraffic(any.seed());
            store.writeOnly(traffic::begin);
            for (int i = 0; i < 100; i++) {
              Entry entry = traffic.nextEntry();
              State before = State.of(store);
              LogPosition refusedAt = traffic.nextPosition();
              store.writeOnly(tables ->
                  ReplicatedState.apply(
                      tables, refusedAt, entry, TransitionTest::rejectAfterWriting));
              assertEquals(before, State.of(store), () -> "after " + entry);
              LogPosition position = traffic.nextPosition();
              traffic.learn(store.write(tables -> ReplicatedState.apply(tables, position, entry)));
            }
          }
        });
  }

  /** Performs all of the command's writes, and then rejects it. */
  private static Outcome rejectAfterWriting(Transition transition, Envelope envelope) {
    Dispatcher.decide(transition, envelope);
    return Rejected.of(RejectionReason.BAD_COMMAND, "on purpose");
  }

  @Test
  void aCompositeCommandIsRolledBackIfItsSecondPartIsRejected() {
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    n1.propose(put(ORDERS));
    State before = State.of(cluster.store);
    assertInstanceOf(Rejected.class, reserveBoth(cluster, n1));
    assertEquals(before, State.of(cluster.store));
    n1.propose(put(INVOICES));
    Outcome both = reserveBoth(cluster, n1);
    assertEquals(1, assertInstanceOf(LineOutcome.RangeReserved.class, both).range().first());
    assertEquals(11, markOf(cluster, 2));
    assertEquals(11, markOf(cluster, 3));
  }

  @Test
  void aRollbackKeepsTheWritesOfEarlierCommandsInTheEntry() {
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    List<Reply> replies =
        cluster.apply(
            List.of(
                n1.envelope(1_001, put(ORDERS)),
                n1.envelope(1_002, put(NamespaceName.DEFAULT)),
                n1.envelope(
                    1_003, new NamespaceCommand.DeleteNamespace(INVOICES, Precondition.none()))));
    assertInstanceOf(Rejected.class, replies.getLast().outcome());
    assertTrue(
        cluster
            .find(view ->
                view.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, ORDERS)))
            .isPresent());
  }

  @Test
  void aTableOfALaterFeatureLevelCanHaveNoRowsYet() {
    try (MemoryStore store = new MemoryStore(Notes.SCHEMA)) {
      store.writeOnly(tables -> {
        Transition transition = new Transition(ClusterRecord.genesis("c"), tables);
        assertThrows(BrokenInvariantException.class, () -> write(transition, "too soon"));
      });
    }
  }

  @Test
  void aTableWithItsOwnRowBudgetFillsUpIndependently() {
    try (MemoryStore store = new MemoryStore(Notes.SCHEMA)) {
      store.writeOnly(tables -> {
        Transition transition = new Transition(ClusterRecord.genesis("c"), tables);
        transition.raiseFeatureLevel(Notes.TABLE.featureLevel());
        for (int i = 0; i < Notes.TABLE.rowsMax() / 5 * 4; i++) {
          assertFalse(transition.isNearlyFull(Notes.TABLE));
          write(transition, "note-" + i);
        }
        assertTrue(transition.isNearlyFull(Notes.TABLE));
        transition.finish(LogPosition.NOTHING);
        assertEquals(0, tables.cluster().rows(), "rows that share the cluster's limit");
      });
    }
  }

  private static void write(Transition transition, String title) {
    transition.put(
        Notes.TABLE, new Notes.RowKey(TenantId.DEFAULT, title), new Notes.Note("", List.of()));
  }

  private static Command put(NamespaceName name) {
    return TestCommands.putNamespace(
        name, NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none());
  }

  private static long markOf(TestCluster cluster, long namespaceNumber) {
    LineKey line = new LineKey(TenantId.DEFAULT, namespaceNumber, PeriodLabel.NONE);
    return cluster
        .find(view -> view.table(LineRecord.TABLE).get(line))
        .orElseThrow()
        .highWaterMark();
  }

  private static Outcome reserveBoth(TestCluster cluster, TestProcess process) {
    Command command = TestCommands.reserveRange(ORDERS, 1, PeriodLabel.NONE, 10, 10);
    Envelope envelope =
        new Envelope(
            process.node(),
            process.incarnation(),
            cluster.nowMillis(),
            cluster.nextNonce(),
            TenantId.DEFAULT,
            "",
            CompositeCommands.and(INVOICES),
            command.featureLevel(),
            command);
    return cluster
        .store
        .write(tables ->
            CompositeCommands.apply(tables, cluster.nextPosition(), new Entry(List.of(envelope))))
        .getFirst()
        .outcome();
  }
}
