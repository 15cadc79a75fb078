package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.HistoryReport.Totals;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.disk.CopyMarker;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.store.MemoryStore;
import io.tidemark.store.TableTotals;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistorySamplerTest {

  private long index;
  private HistorySampler sampler;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void start() {
    sampler =
        new HistorySampler(
            new Ignoring(),
            () -> Map.of("refs", new TableTotals(index, 0, -index)),
            new CopyMarker(new ReplicaDirectory(directory)));
    load();
  }

  private void load() {
    MemoryStore store = new MemoryStore();
    sampler.stateReplaced(
        store.write(tables -> {
          ReplicatedState.begin(tables, "0".repeat(32));
          for (long next = 0; next <= index; next++) {
            ReplicatedState.advance(tables, new LogPosition(1, next));
          }
          return tables.cluster();
        }));
  }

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
  void aSampleHasTheTotalsAtItsIndex() {
    advanceTo(20);

    assertEquals(Map.of("refs", new Totals(16, -16)), sampler.samples().getFirst().tables());
  }

  @Test
  void installingASnapshotDiscardsEarlierSamples() {
    advanceTo(300);

    load();
    assertEquals(List.of(), indexes());

    advanceTo(304);
    assertEquals(List.of(304L), indexes());
  }

  @Test
  void anInstalledStateIsACopyUntilAllVotersAgreeWithIt() {
    advanceTo(20);
    assertFalse(sampler.isCopy());

    new CopyMarker(new ReplicaDirectory(directory)).set();
    load();
    sampler.allAgreedAt(16);
    advanceTo(32);
    assertTrue(sampler.isCopy(), "that agreement was about the former state");

    start();
    assertTrue(sampler.isCopy());

    sampler.allAgreedAt(32);
    advanceTo(48);
    start();
    assertFalse(sampler.isCopy());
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
