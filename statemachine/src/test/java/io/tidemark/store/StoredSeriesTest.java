package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.StateHash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unprinted series on disk, where an encrypted store hides their keys and so reorders them. */
final class StoredSeriesTest {

  private static final int SERIES = 300;
  private static final int PAGE = 7;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoreAgreesWithMemoryAndListsEachSeriesOnce(boolean encrypted, @TempDir Path directory) {
    String[] names = IntStream.range(0, SERIES).mapToObj(i -> "u" + i).toArray(String[]::new);
    NamespaceName next = new NamespaceName("next");
    try (Store memory = new MemoryStore();
        Store disk =
            encrypted
                ? HybridStore.openEmpty(directory, 64 << 20, DataKey.generate(MasterKey.generate()))
                : HybridStore.openEmpty(directory, 64 << 20)) {
      List.of(memory, disk)
          .forEach(
              store -> store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID)));
      for (Command command :
          List.of(
              TestCommands.registerIncarnation("process"),
              TestSeries.put(TestSeries.RULE),
              TestCommands.putNamespace(
                  next, NamespaceRule.of(TestSeries.RULE), Precondition.none()),
              new SeriesCommand.Take(next, List.of("u1", "other"), 9),
              TestSeries.take(names),
              TestSeries.delete("u1", "u2"),
              TestSeries.byKey("k", TestSeries.take(names)),
              TestSeries.raise("u3", 50))) {
        Outcome outcome = apply(disk, command);
        assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
        assertEquals(apply(memory, command), outcome);
      }

      assertEquals(memory.<String>read(StateHash::of), disk.read(StateHash::of));
      assertEquals(Stream.of(names).sorted().toList(), disk.read(StoredSeriesTest::listInPages));
    }
  }

  private static List<String> listInPages(View view) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, TestSeries.CHATS);
    SeriesCounters counters =
        SeriesCounters.of(view, Objects.requireNonNull(view.table(NamespaceRecord.TABLE).get(key)));
    List<String> names = new ArrayList<>();
    for (int page = 0; page <= SERIES / PAGE; page++) {
      counters.scan(
          names.isEmpty() ? null : SeriesKey.hashOf(names.getLast()),
          (_, series) -> names.add(series.name()) && names.size() % PAGE != 0);
    }
    return names.stream().sorted().toList();
  }

  private static Outcome apply(Store store, Command command) {
    NodeName node = new NodeName("n1");
    ClusterRecord cluster = store.read(View::cluster);
    LogPosition position = new LogPosition(1, cluster.applied().index() + 1);
    if (cluster.voters().isEmpty()) {
      store.writeOnly(tables ->
          ReplicatedState.changeMembers(tables, position, Membership.ofVoters(Set.of(node))));
      return apply(store, command);
    }
    Envelope envelope =
        new Envelope(
            node,
            cluster.current().getOrDefault(node, IncarnationNumber.NONE),
            TestCluster.BEGIN_MILLIS,
            position.index(),
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    return store
        .write(tables -> ReplicatedState.apply(tables, position, new Entry(List.of(envelope))))
        .getFirst()
        .outcome();
  }
}
