package io.tidemark.core;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.store.MemoryStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplicatedStateTest {

  @Test
  void aNewStateHoldsTheClusterAndItsDefaultNamespace() {
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID));
      ClusterRecord cluster = store.read(View::cluster);
      assertEquals(TestCluster.ID, cluster.clusterId());
      assertEquals(1, cluster.epoch());
      assertEquals(LogPosition.NOTHING, cluster.applied());
      assertEquals(1, cluster.rows());
    }
  }

  @Test
  void repliesEchoTheirCommandsInOrder() {
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    List<Reply> replies =
        cluster.apply(
            List.of(
                n1.envelope(-5, new IncarnationCommand.ReportClock()),
                n1.envelope(9, new Command.Unrecognized("teleport")),
                n1.envelope(Long.MIN_VALUE, new IncarnationCommand.ReportClock())));
    assertEquals(List.of(-5L, 9L, Long.MIN_VALUE), replies.stream().map(Reply::nonce).toList());
    assertTrue(replies.stream().allMatch(reply -> reply.incarnation().equals(n1.incarnation())));
  }

  @Test
  void aCommandOfALaterVersionIsRejectedWithoutThrowing() {
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    cluster.assertRejectedWithoutTrace(
        RejectionReason.UNKNOWN_FEATURE, () -> n1.propose(new Command.Unrecognized("teleport")));
  }

  @Test
  void aCommandAboveTheFeatureLevelOfTheClusterIsRefusedEvenIfItIsKnown() {
    TestCluster cluster = TestCluster.withTime();
    TestProcess n1 = cluster.start("n1");
    Envelope later =
        new Envelope(
            n1.node(),
            n1.incarnation(),
            cluster.nowMillis() + 500,
            1,
            TenantId.DEFAULT,
            "",
            "",
            FeatureLevel.LATEST + 1,
            TestCommands.claimWorker(WorkerClass.DEFAULT, cluster.nowMillis() + 1_000));
    cluster.assertRejectedWithoutTrace(
        RejectionReason.UNKNOWN_FEATURE, () -> cluster.apply(later).outcome());
  }

  @Test
  void anEntryIsAppliedOnceAndInOrder() {
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID));
      store.writeOnly(tables -> ReplicatedState.advance(tables, new LogPosition(3, 10)));
      for (LogPosition wrong :
          List.of(
              new LogPosition(3, 10),
              new LogPosition(3, 9),
              new LogPosition(4, 10),
              new LogPosition(2, 11))) {
        assertThrows(
            BrokenInvariantException.class,
            () ->
                store.writeOnly(
                    tables -> ReplicatedState.apply(tables, wrong, new Entry(List.of()))));
        assertThrows(
            BrokenInvariantException.class,
            () -> store.writeOnly(tables -> ReplicatedState.advance(tables, wrong)));
        assertThrows(
            BrokenInvariantException.class,
            () ->
                store.writeOnly(tables ->
                    ReplicatedState.changeMembers(tables, wrong, Membership.ofVoters(Set.of()))));
      }
      store.writeOnly(
          tables -> ReplicatedState.apply(tables, new LogPosition(3, 12), new Entry(List.of())));
      assertEquals(new LogPosition(3, 12), store.read(View::cluster).applied());
    }
  }

  /** Checks the invariants of {@link ReplicatedState} on randomly generated logs. */
  @Test
  void rangesAndWindowsNeverOverlapInRandomLogs() {
    forAll(
        200,
        any -> {
          try (MemoryStore store = new MemoryStore()) {
            RandomTraffic traffic = new RandomTraffic(any.seed());
            store.writeOnly(traffic::begin);
            Map<List<Object>, Grant> lastGrants = new HashMap<>();
            Map<WorkerKey, Map<IncarnationNumber, TimeWindow>> workers = new HashMap<>();
            long time = 0;
            for (int i = 0; i < 150; i++) {
              Entry entry = traffic.nextEntry();
              LogPosition position = traffic.nextPosition();
              List<Reply> replies =
                  store.write(tables -> ReplicatedState.apply(tables, position, entry));
              traffic.learn(replies);
              for (int e = 0; e < replies.size(); e++) {
                Reply reply = replies.get(e);
                assertTrue(reply.replicatedTimeMillis() >= time, "replicated time went back");
                time = reply.replicatedTimeMillis();
                if (reply.outcome() instanceof LineOutcome.RangeReserved reserved) {
                  Envelope envelope = entry.envelopes().get(e);
                  lastGrants.merge(
                      List.of(envelope.tenant(), reserved.namespaceNumber()),
                      new Grant(envelope, reserved.range()),
                      Grant::followedBy);
                }
                if (reply.outcome()
                    instanceof WindowOutcome.WorkerClaimed(WorkerKey worker, TimeWindow w)) {
                  Map<IncarnationNumber, TimeWindow> held =
                      workers.computeIfAbsent(worker, key -> new TreeMap<>());
                  held.forEach((other, window) ->
                      assertTrue(
                          other.equals(reply.incarnation())
                              || window.endMillis() <= w.startMillis()
                              || window.startMillis() >= w.endMillis(),
                          worker + ": " + window + " of " + other + " and " + w));
                  held.put(reply.incarnation(), w);
                }
                if (reply.outcome() instanceof WindowOutcome.WorkerReleased) {
                  WorkerKey worker =
                      ((WindowCommand.ReleaseWorker) entry.envelopes().get(e).command()).worker();
                  workers.getOrDefault(worker, new HashMap<>()).remove(reply.incarnation());
                }
              }
            }
          }
        });
  }

  private record Grant(Envelope envelope, IdRange range) {

    /** Only the retry of a direct increment may get the same values. */
    Grant followedBy(Grant next) {
      boolean direct =
          !(envelope.command() instanceof LineCommand.ReserveRange command)
              || command.route() == LineCommand.Route.DIRECT;
      assertTrue(
          next.range.first() >= range.end() || (direct && next.equals(this)),
          () -> next + " after " + this);
      return next;
    }
  }
}
