package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.formation.Sightings;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.identity.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * The first node returns from a snapshot, and forms a majority with the second, which is behind.
 */
@Tag("slow")
final class OlderDiskTest {

  @TempDir Path root;
  private LocalCluster cluster;
  private LocalNode older;
  private LocalNode behind;
  private LocalNode intact;

  @BeforeEach
  void runASecondHistory() throws Exception {
    cluster = new LocalCluster(root, 3);
    older = cluster.node(1);
    behind = cluster.node(2);
    intact = cluster.node(3);
    cluster.startAll();
    cluster.close();
    copy(older.config.dataDir(), root.resolve("snapshot"));
    runTogether(older, intact, 20);
    cluster.close();
    Files.move(older.config.dataDir(), root.resolve("newest"));
    Files.move(root.resolve("snapshot"), older.config.dataDir());
    runTogether(older, behind, 1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void theIntactNodeHaltsTheOlderCopyForGoodAndFollowsNobody() {
    var start = intact.start();

    await(() -> !older.faults.isEmpty() && intact.waitingFor.contains("two histories of node n1"));
    assertEquals(Fault.Cause.OLDER_DISK, older.faults.element().cause());
    assertFalse(start.isDone());
    assertEquals(List.of(), List.copyOf(intact.faults));

    cluster.close();
    ExecutionException refused =
        assertThrows(ExecutionException.class, () -> older.start().get(60, TimeUnit.SECONDS));
    assertTrue(refused.getMessage().contains("node n3 has seen it hold"), refused.getMessage());
  }

  @Test
  void bothSidesOfADisputeWaitAcrossRestartsUntilTheSecondHistoryIsGone() throws Exception {
    String clusterId = older.member().clusterId();
    older.close(); // The intact node can't reach it.
    var _ = intact.start();
    await(() -> !behind.faults.isEmpty());
    cluster.close();

    awaitDisputeAtStart(intact);
    cluster.close();
    var _ = older.start();
    awaitDisputeAtStart(behind);
    cluster.close();

    DurableFiles.deleteTree(older.config.dataDir());
    Files.move(root.resolve("newest"), older.config.dataDir());
    DurableFiles.deleteTree(behind.config.dataDir());
    behind.config =
        new LocalNode(behind.name, behind.config.dataDir(), cluster.peers, clusterId).config;
    var _ = behind.start();
    runTogether(older, intact, 1);
    assertEquals(List.of(), List.copyOf(intact.faults));
  }

  private static void awaitDisputeAtStart(LocalNode node) {
    node.waitingFor = "";
    var start = node.start();
    await(() -> start.isDone() || !node.waitingFor.isEmpty());
    assertTrue(node.waitingFor.contains("two histories of node n1"), node.waitingFor);
  }

  /** The test plays the intact node, which kept running behind a partition. */
  @Test
  void aRunningNodeHaltsWhenAVoterHasSeenAnotherHistory() throws Exception {
    SortedMap<String, Sighting> seenByIntact =
        JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build()
            .readValue(
                Files.readAllLines(NodeFile.DISK_HISTORY.in(intact.config.dataDir())).getFirst(),
                Sightings.Saved.class)
            .others();

    try (ExchangeClient client =
        new ExchangeClient(
            new PeerTransport(PeerTls.OFF, InstantSource.system()),
            new PeerIdentity(intact.name, () -> {}))) {
      client.call(
          behind.name,
          behind.config.peers().get(behind.name),
          PeerRpc.PROBE,
          new Probe.Request(intact.name.value(), true, null, null, seenByIntact),
          30_000);
      await(() -> !behind.faults.isEmpty());
    }

    String detail = behind.faults.element().detail();
    assertTrue(detail.contains("two histories of node n1"), detail);
  }

  @Test
  void withoutSightingsTheIntactNodeHaltsRatherThanLoseCommittedEntries() throws Exception {
    // More elections, so that the second history has the later term, and wins.
    cluster.close();
    runTogether(older, behind, 1);
    cluster.close();
    runTogether(older, behind, 1);
    older.close();
    behind.close();
    Files.delete(NodeFile.DISK_HISTORY.in(behind.config.dataDir()));

    var _ = behind.start();
    var _ = intact.start();

    await(() -> !intact.faults.isEmpty());
    String detail = intact.faults.element().detail();
    assertTrue(detail.contains("Keep " + intact.config.dataDir()), detail);
  }

  /** Commits entries, and waits until the second node has saved that the first has them. */
  private void runTogether(LocalNode first, LocalNode second, int entries) throws Exception {
    for (var start : List.of(first.start(), second.start())) {
      start.get(60, TimeUnit.SECONDS);
    }
    cluster.awaitRegistered(first);
    for (int i = 0; i < entries; i++) {
      first.commit(new IncarnationCommand.ReportClock());
    }
    long index = first.member().raftState().commitIndex();
    Path file = NodeFile.DISK_HISTORY.in(second.config.dataDir());
    await(() ->
        JsonMapper.shared()
                .readTree(Files.readAllLines(file).getFirst())
                .at("/others/%s/held_index".formatted(first.name))
                .asLong(-1)
            >= index);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(condition);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
