package io.tidemark.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads a snapshot written at feature level 1 (three nodes, a sequence with its mark at 301, a time
 * window and a worker), and checks that the cluster continues from it.
 */
class OlderStateTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");

  @TempDir private Path directory;

  private final MemoryStore store = new MemoryStore();
  private long nonce = 1_000;

  private void load() throws IOException {
    Path file = directory.resolve("state.snapshot");
    Files.write(file, GoldenFile.named("state-of-level-1").read());
    SnapshotFile.load(file, store);
  }

  private Outcome apply(Command command) {
    ClusterRecord cluster = store.read(View::cluster);
    NodeName node = new NodeName("n1");
    IncarnationNumber incarnation = cluster.current().getOrDefault(node, IncarnationNumber.NONE);
    Envelope envelope =
        new Envelope(
            node,
            incarnation,
            1_800_000_001_000L,
            ++nonce,
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    LogPosition position = new LogPosition(1, cluster.applied().index() + 1);
    return store
        .write(tables -> ReplicatedState.apply(tables, position, new Entry(List.of(envelope))))
        .getFirst()
        .outcome();
  }

  @Test
  void theSnapshotLoadsWithTheExpectedContent() throws IOException {
    load();
    ClusterRecord cluster = store.read(View::cluster);
    assertEquals(1, cluster.featureLevel());
    assertNull(cluster.secret());
    assertEquals(cluster.clusterId(), cluster.lineage());
    assertEquals(3, cluster.current().size());
  }

  @Test
  void itsLinesContinueAboveTheirMarks() throws IOException {
    load();
    Outcome outcome = apply(TestCommands.reserveRange(ORDERS, 1, PeriodLabel.NONE, 1, 10));
    assertEquals(
        new IdRange(301, 311, 1),
        assertInstanceOf(LineOutcome.RangeReserved.class, outcome, outcome::toString).range());
  }

  @Test
  void rulesThatItsMembersMayNotSupportAreRefused() throws IOException {
    load();
    Outcome outcome =
        apply(
            TestCommands.putNamespace(
                new NamespaceName("new"),
                NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("{seq:8}", Reset.NONE, "UTC")),
                Precondition.none()));
    assertEquals(
        RejectionReason.UNKNOWN_FEATURE,
        assertInstanceOf(Outcome.Rejected.class, outcome, outcome::toString).reason());
  }
}
