package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Command;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.start.ProbeRounds;
import io.tidemark.node.cluster.start.SkipAgreement;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.TestCommands;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.snapshot.StateHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Skipping an entry that halts every replica at every start. */
@Timeout(180)
@Tag("slow")
class SkippedEntryTest {

  @TempDir Path root;
  private LocalCluster cluster;

  @BeforeEach
  void poison() throws Exception {
    cluster = new LocalCluster(root, 3);
    cluster.nodes.forEach(node -> node.stores = directory -> new PoisonedStore());
    cluster.startAll();
    cluster.leader().commit(put("good"));
    var _ = cluster.leader().submit(put(PoisonedStore.POISON.value()));
    restartUntilAllFailed();
    cluster.close();
    for (LocalNode node : cluster.nodes) {
      releaseStorageLock(node);
      node.faults.clear();
      node.config = NodeConfigs.with(node.config, "limits", NodeLimits.DEFAULT);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void allMembersSkipTheEntryTogetherAndAgreeAfterwards() throws Exception {
    LogPosition poisoned = failedAt(cluster.node(1)).orElseThrow();
    cluster.nodes.forEach(node -> assertEquals(Optional.of(poisoned), failedAt(node)));

    // Two of three are a majority, but they still wait.
    cluster.nodes.forEach(
        node -> node.config = NodeConfigs.with(node.config, "skipEntry", Optional.of(poisoned)));
    CompletableFuture<RaftMember> first = cluster.node(1).start();
    CompletableFuture<RaftMember> second = cluster.node(2).start();
    for (LocalNode node : List.of(cluster.node(1), cluster.node(2))) {
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() -> node.waitingFor.contains("start [n3] with --skip-entry"));
    }
    CompletableFuture<RaftMember> third = cluster.node(3).start();
    for (CompletableFuture<RaftMember> start : List.of(first, second, third)) {
      start.get(60, TimeUnit.SECONDS);
    }
    for (LocalNode node : cluster.nodes) {
      cluster.awaitRegistered(node);
    }
    cluster.leader().commit(put("better"));
    awaitEqual();

    // A node that replays the log later skips the entry too, without the setting or its own record.
    LocalNode later = cluster.node(3);
    later.close();
    Files.delete(later.config.dataDir().resolve("replica").resolve("skips"));
    later.config = withoutSkip(later);
    later.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(later);
    awaitEqual();
    cluster.nodes.forEach(node -> assertEquals(List.of(), List.copyOf(node.faults)));
  }

  @Test
  void aMemberThatOfferedToSkipTheEntryNeverAppliesItLater() {
    LogPosition poisoned = failedAt(cluster.node(1)).orElseThrow();
    LocalNode node = cluster.node(1);
    node.config = NodeConfigs.with(node.config, "skipEntry", Optional.of(poisoned));
    var _ = node.start();
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() -> node.waitingFor.contains("waits for a majority"));
    node.close();
    node.config = withoutSkip(node);
    ExecutionException thrown =
        assertThrows(ExecutionException.class, () -> node.start().get(60, TimeUnit.SECONDS));
    assertTrue(
        thrown.getCause().getMessage().contains("has offered to skip entry"),
        thrown.getCause().getMessage());
  }

  @Test
  void aMemberWhoseSnapshotIncludesTheSkippedEntryIsRefused() throws Exception {
    LogPosition skipped = new LogPosition(1, 77);
    SkippedEntries none = SkippedEntries.open(root.resolve("replica-of-a-newcomer"));
    String cluster = "c";
    SkipAgreement agreement =
        new SkipAgreement(new NodeName("n4"), cluster, none, Optional.empty(), 90);
    SortedMap<NodeName, ProbeRounds.ProbeResult> members = new TreeMap<>();
    members.put(
        new NodeName("n1"),
        new ProbeRounds.ProbeResult.Responded(
            new Probe.Response(
                "n1",
                Probe.Phase.FORMED,
                cluster,
                new TreeMap<>(),
                new TreeSet<>(),
                -1,
                Probe.ObservedProgress.NOTHING,
                new Probe.Skips(null, List.of("1:77")),
                null,
                List.of(),
                null,
                new TreeMap<>())));
    assertThrows(StartRefusedException.class, () -> agreement.settle(members));
    assertEquals(List.of(), none.skipped());
    new SkipAgreement(new NodeName("n4"), cluster, none, Optional.empty(), 76).settle(members);
    assertEquals(List.of(skipped), none.skipped());
  }

  @Test
  void anEntryThatDidNotFailHereIsNotSkipped() {
    LogPosition poisoned = failedAt(cluster.node(1)).orElseThrow();
    LocalNode node = cluster.node(1);
    node.config =
        NodeConfigs.with(
            node.config,
            "skipEntry",
            Optional.of(new LogPosition(poisoned.term(), poisoned.index() - 1)));
    ExecutionException thrown =
        assertThrows(ExecutionException.class, () -> node.start().get(60, TimeUnit.SECONDS));
    StartRefusedException refusal =
        assertInstanceOf(StartRefusedException.class, thrown.getCause());
    assertEquals(StartRefusedException.Kind.CONFLICT, refusal.kind());
    assertTrue(
        refusal
            .getMessage()
            .contains(
                "the last one that failed here is %d:%d"
                    .formatted(poisoned.term(), poisoned.index())),
        refusal.getMessage());
  }

  private static NodeConfig withoutSkip(LocalNode node) {
    return NodeConfigs.with(node.config, "skipEntry", Optional.empty());
  }

  private static Command put(String name) {
    return TestCommands.putNamespace(
        new NamespaceName(name), NamespaceRule.of(Kind.UUID4), Precondition.none());
  }

  /**
   * Restarts nodes as a supervisor would. The leader applies the entry first and halts before the
   * others learn that it was committed, so they fail one after the other. A node restarts much
   * faster here than a process does, and would win every election, so it gets a long timeout.
   */
  private void restartUntilAllFailed() {
    NodeLimits reluctant = new NodeLimits(Map.of(Limit.ELECTION_MILLIS_MAX, 60_000L));
    Map<LocalNode, CompletableFuture<RaftMember>> starts = new HashMap<>();
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX.multipliedBy(2))
        .until(() -> {
          for (LocalNode node : cluster.nodes) {
            CompletableFuture<RaftMember> start = starts.get(node);
            Fault fault = start == null || start.isDone() ? node.faults.poll() : null;
            if (fault != null) {
              assertEquals(Fault.Cause.UNEXPECTED, fault.cause(), fault.detail());
              node.close();
              node.config = NodeConfigs.with(node.config, "limits", reluctant);
              starts.put(node, node.start());
            } else if (start != null && start.isCompletedExceptionally()) {
              // The previous run had not released the port yet.
              starts.put(node, node.start());
            }
          }
          return cluster.nodes.stream().allMatch(node -> failedAt(node).isPresent());
        });
  }

  /**
   * A process that halts loses its locks. In one JVM, a Raft server that halts as it starts may
   * not.
   */
  private static void releaseStorageLock(LocalNode node) throws IOException {
    try (Stream<Path> groups = Files.list(node.config.dataDir().resolve("raft"))) {
      for (Path group : groups.filter(Files::isDirectory).toList()) {
        Files.deleteIfExists(group.resolve("in_use.lock"));
      }
    }
  }

  private void awaitEqual() {
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() ->
            cluster.nodes.stream().map(node -> node.member().read(StateHash::of)).distinct().count()
                == 1);
  }

  private static Optional<LogPosition> failedAt(LocalNode node) {
    try {
      return SkippedEntries.open(node.config.dataDir().resolve("replica")).failed();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
