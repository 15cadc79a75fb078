package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.HistoryReport.Totals;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.store.HistoryTotals;
import io.tidemark.store.TableTotals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HistorySamplerTest {

  private long index;
  private final HistorySampler sampler =
      new HistorySampler(
          new Ignoring(),
          () ->
              new HistoryTotals(
                  index, Map.of(RefRecord.TABLE.tag(), new TableTotals(index, 0, -index))));

  @Test
  void keepsTheLatestMultipleOfEachInterval() {
    advanceTo(15);
    assertEquals(List.of(), indexes());

    advanceTo(4096 + 256 + 16 + 5);
    assertEquals(List.of(4368L, 4352L, 4096L), indexes());

    advanceTo(8192 + 16);
    assertEquals(List.of(8208L, 8192L), indexes());
  }

  @Test
  void aSampleHasTheTotalsAtItsIndexWithoutDerivedTables() {
    advanceTo(20);

    Map<String, Totals> tables = sampler.samples().getFirst().tables();
    assertEquals(new Totals(16, -16), tables.get(RefRecord.TABLE.name()));
    assertEquals(new Totals(0, 0), tables.get(GapRecord.TABLE.name()));
    assertFalse(tables.containsKey(IdempotencyIndex.REQUESTS.name()));
  }

  @Test
  void installingASnapshotDiscardsEarlierSamples() {
    advanceTo(300);

    sampler.stateReplaced(null);
    assertEquals(List.of(), indexes());

    advanceTo(304);
    assertEquals(List.of(304L), indexes());
  }

  private void advanceTo(long last) {
    while (index < last) {
      sampler.advanced(new LogPosition(1, ++index));
    }
  }

  private List<Long> indexes() {
    return sampler.samples().stream().map(Sample::index).toList();
  }

  private static final class Ignoring implements AppliedListener {
    @Override
    public void applied(LogPosition position, Entry entry, List<Reply> replies) {}

    @Override
    public void stateReplaced(ClusterRecord cluster) {}

    @Override
    public void membersChanged(ClusterRecord cluster) {}

    @Override
    public void advanced(LogPosition position) {}
  }
}
