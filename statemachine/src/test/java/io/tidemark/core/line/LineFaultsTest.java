package io.tidemark.core.line;

import static io.tidemark.core.TestProcess.reserveCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Number lines in a state that is nearly full or inconsistent. */
final class LineFaultsTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final NamespaceRecord orders = n1.put("orders", SequenceRule.DEFAULT);
  private final LineKey line = new LineKey(TenantId.DEFAULT, orders.number(), PeriodLabel.NONE);

  @Nested
  final class WhenFull {

    @Test
    void aNewLineIsRefusedAndAnExistingOneContinues() {
      NamespaceRecord fresh = n1.put("fresh", SequenceRule.DEFAULT);
      n1.reserve(orders, 10);
      cluster.fillUp();
      refused(RejectionReason.STATE_FULL, reserveCommand(fresh, 1, 1));
      refused(
          RejectionReason.STATE_FULL,
          TestCommands.raiseHighWaterMark(fresh.name(), PeriodLabel.NONE, 50));
      assertEquals(new IdRange(11, 21, 1), n1.reserve(orders, 10));
    }

    @Test
    void aLineIsCreatedEvenIfItsFirstRangeMakesTheStateNearlyFull() {
      NamespaceRecord fresh = n1.put("fresh", SequenceRule.DEFAULT);
      while (cluster.cluster().rows() % 4 != 3) {
        n1.put("filler-" + cluster.cluster().rows(), SequenceRule.DEFAULT);
      }
      cluster.fillUpButForOneRow();
      assertEquals(new IdRange(1, 11, 1), n1.reserve(fresh, 10));
      assertTrue(cluster.cluster().isNearlyFull());
    }

    @Test
    void theHistoryOfAnExistingLineStopsGrowing() {
      n1.reserve(orders, 10);
      n1.reserve(orders, 10);
      cluster.fillUp();
      long rows = cluster.cluster().rows();
      for (int i = 0; i < 20; i++) {
        n1.reserve(orders, 10);
      }
      assertEquals(rows, cluster.cluster().rows());
      assertEquals(2, line().rangesKept());
    }
  }

  @Nested
  final class Faults {

    @Test
    void aMissingMarkWithRangesOnRecordHaltsTheNode() {
      n1.reserve(orders, 10);
      cluster.corrupt(tables -> {
        tables.table(LineRecord.TABLE).delete(line);
        tables.table(NamespaceRecord.TABLE).put(orders.key(), orders);
      });
      assertHalts(n1.envelope(1, reserveCommand(orders, 1, 1)));
    }

    @Test
    void aMissingMarkInANamespaceThatHasReservedValuesHaltsTheNode() {
      n1.reserve(orders, 10);
      cluster.corrupt(tables -> {
        tables.table(LineRecord.TABLE).delete(line);
        tables.table(RangeRecord.TABLE).delete(new RangeKey(line, 1));
      });
      assertHalts(n1.envelope(1, reserveCommand(orders, 1, 1)));
      assertHalts(
          n1.envelope(1, TestCommands.raiseHighWaterMark(orders.name(), PeriodLabel.NONE, 50)));
    }

    @Test
    void countedRangesThatAreMissingHaltTheNode() {
      n1.reserve(orders, 10);
      cluster.corrupt(tables -> {
        tables
            .table(LineRecord.TABLE)
            .put(
                line,
                new LineRecord(
                    11, 10, RangeHistory.RANGES_KEPT_MAX, 0, n1.incarnation(), TimeWindow.EMPTY));
        tables.table(RangeRecord.TABLE).delete(new RangeKey(line, 1));
      });
      assertHalts(n1.envelope(1, reserveCommand(orders, 1, 1)));
    }

    private void assertHalts(Envelope envelope) {
      LogPosition position = cluster.nextPosition();
      Entry entry = new Entry(List.of(envelope));
      assertThrows(
          BrokenInvariantException.class,
          () -> cluster.store.writeOnly(tables -> ReplicatedState.apply(tables, position, entry)));
    }
  }

  private LineRecord line() {
    return cluster.find(view -> view.table(LineRecord.TABLE).get(line)).orElseThrow();
  }

  private void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> n1.propose(command));
  }
}
