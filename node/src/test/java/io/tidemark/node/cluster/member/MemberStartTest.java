package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.ApiKeyGenerator;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a node refuses to start and when it waits, over real sockets and files. */
@Timeout(120)
@Tag("slow")
class MemberStartTest {

  @TempDir Path root;
  private LocalCluster cluster;

  private void form(int size) throws Exception {
    cluster = new LocalCluster(root.resolve("a"), size);
    cluster.startAll();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aPortInUseIsRefusedBeforeAnythingIsWritten() throws Exception {
    cluster = new LocalCluster(root, 1);
    LocalNode node = cluster.node(1);
    try (ServerSocket other = new ServerSocket()) {
      other.bind(new InetSocketAddress("127.0.0.1", node.config.raft().port()));
      StartRefusedException refusal = refusal(node);
      assertEquals(Kind.CONFLICT, refusal.kind());
      assertTrue(refusal.getMessage().contains(node.config.raft().toString()));
      assertFalse(Files.exists(node.config.dataDir()));
    }
  }

  @Test
  void aDirectoryInUseIsRefused() throws Exception {
    form(1);
    awaitQuiet(cluster.node(1).config.dataDir());
    LocalCluster second = new LocalCluster(root.resolve("a"), 1);
    StartRefusedException refusal = unchanged(second.node(1));
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(
        refusal.getMessage().contains("in use by process " + ProcessHandle.current().pid()),
        refusal.getMessage());
  }

  @Test
  void anotherNodesDirectoryIsRefused() throws Exception {
    form(2);
    cluster.close();
    LocalNode wrong =
        new LocalNode(new NodeName("n2"), root.resolve("a").resolve("n1"), cluster.peers);
    StartRefusedException refusal = unchanged(wrong);
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("belongs to node n1"), refusal.getMessage());
  }

  @Test
  void anotherClustersDirectoryIsRefusedByItsAddresses() throws Exception {
    form(1);
    cluster.close();
    LocalCluster other = new LocalCluster(root.resolve("a"), 1);
    StartRefusedException refusal = unchanged(other.node(1));
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("belongs to cluster"), refusal.getMessage());
  }

  @Test
  void anotherClustersDirectoryIsRefusedByItsPeers() throws Exception {
    form(3);
    Path mine = cluster.node(1).config.dataDir();
    cluster.close();
    move(mine, root.resolve("kept"));
    for (int number = 2; number <= 3; number++) {
      move(cluster.node(number).config.dataDir(), root.resolve("old-" + number));
    }
    cluster.startAll();
    cluster.node(1).close();
    move(mine, root.resolve("new"));
    move(root.resolve("kept"), mine);
    StartRefusedException refusal = unchanged(cluster.node(1));
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("is a member of cluster"), refusal.getMessage());
  }

  @Test
  void foundersWaitUntilAllHaveTheSameRootKeyAndDoNotNeedItLater() throws Exception {
    cluster = new LocalCluster(root.resolve("a"), 2);
    ApiKeyText key = ApiKeyGenerator.forNewCluster(new SecureRandom());
    Path file = root.resolve("root.key");
    ApiKeyFile.write(file, key);
    LocalNode first = cluster.node(1);
    LocalNode second = cluster.node(2);
    first.config = NodeConfigs.with(first.config, "rootKeyFile", file);
    var _ = first.start();
    var _ = second.start();
    Awaitility.await()
        .until(() ->
            first.waitingFor.contains("n2") && first.waitingFor.contains("was given no root key"));
    second.interruptStart();
    second.config = NodeConfigs.with(second.config, "rootKeyFile", file);
    second.start().get(60, TimeUnit.SECONDS);
    Awaitility.await().until(first::isRunning);
    Files.delete(file);
    cluster.close();
    cluster.startAll();
    for (LocalNode node : List.of(first, second)) {
      assertEquals(new RootKey(key.id(), key.hash()), node.member().rootKey());
    }
  }

  @Test
  void aFounderWithoutTheAgreedRootKeyIsRefused() throws Exception {
    cluster = new LocalCluster(root.resolve("a"), 1);
    LocalNode node = cluster.node(1);
    node.config = NodeConfigs.with(node.config, "rootKeyFile", root.resolve("missing.key"));
    StartRefusedException refusal = refusal(node);
    assertEquals(Kind.USAGE, refusal.kind());
    assertTrue(refusal.getMessage().contains("missing.key"), refusal.getMessage());
    assertTrue(refusal.getMessage().contains("--join existing"), refusal.getMessage());
  }

  @Test
  void aDamagedIdentityIsRefused() throws Exception {
    form(1);
    cluster.close();
    Path file = cluster.node(1).config.dataDir().resolve("identity");
    Files.writeString(file, Files.readString(file).replace("FORMED", "PREPARED"));
    StartRefusedException refusal = unchanged(cluster.node(1));
    assertEquals(Kind.FAILED, refusal.kind());
    assertTrue(refusal.getMessage().contains("checksum does not match"), refusal.getMessage());
  }

  @Test
  void aDirectoryWithDataButNoIdentityIsRefused() throws Exception {
    form(1);
    cluster.close();
    Files.delete(cluster.node(1).config.dataDir().resolve("identity"));
    StartRefusedException refusal = unchanged(cluster.node(1));
    assertTrue(refusal.getMessage().contains("no identity file"), refusal.getMessage());
  }

  @Test
  void aMemberWithoutItsRaftStorageIsRefused() throws Exception {
    form(1);
    cluster.close();
    move(cluster.node(1).config.dataDir().resolve("raft"), root.resolve("raft"));
    StartRefusedException refusal = unchanged(cluster.node(1));
    assertTrue(refusal.getMessage().contains("has no Raft storage"), refusal.getMessage());
  }

  @Test
  void aWipedNodeIsRefusedByItsCluster() throws Exception {
    form(3);
    cluster.node(2).close();
    move(cluster.node(2).config.dataDir(), root.resolve("gone"));
    StartRefusedException refusal = refusal(cluster.node(2));
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("re-add it as a new peer"), refusal.getMessage());
    assertFalse(Files.exists(cluster.node(2).config.dataDir().resolve("identity")));
  }

  @Test
  void twoWipedNodesOfThreeWaitForTheThirdAndReportWhy() throws Exception {
    form(3);
    String id = cluster.node(3).member().clusterId();
    cluster.close();
    for (int number = 1; number <= 2; number++) {
      move(cluster.node(number).config.dataDir(), root.resolve("gone-" + number));
    }
    CompletableFuture<RaftMember> first = cluster.node(1).start();
    CompletableFuture<RaftMember> second = cluster.node(2).start();
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .until(() ->
            Stream.of(cluster.node(1), cluster.node(2))
                .allMatch(node ->
                    node.waitingFor.contains("n3 (")
                        && node.waitingFor.contains("does not respond")));
    CompletableFuture<RaftMember> third = cluster.node(3).start();
    for (CompletableFuture<RaftMember> wiped : List.of(first, second)) {
      StartRefusedException refusal = refusal(wiped);
      assertTrue(refusal.getMessage().contains("member of cluster " + id), refusal.getMessage());
    }
    assertFalse(third.isDone());
  }

  @Test
  void anOlderCopyOfTheDirectoryIsRefused() throws Exception {
    form(3);
    LocalNode node = cluster.node(2);
    node.close();
    copy(node.config.dataDir(), root.resolve("copy"));
    node.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(node);
    long incarnation = node.incarnation().value();
    awaitSeen(node, seen -> seen.incarnation() >= incarnation);
    node.close();
    move(node.config.dataDir(), root.resolve("newest"));
    copy(root.resolve("copy"), node.config.dataDir());
    StartRefusedException refusal = unchanged(node);
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("is an older copy"), refusal.getMessage());
    move(node.config.dataDir(), root.resolve("older"));
    copy(root.resolve("newest"), node.config.dataDir());
    node.start().get(60, TimeUnit.SECONDS);
    cluster.awaitRegistered(node);
  }

  @Test
  void aCopyThatLacksAcknowledgedEntriesIsRefusedEvenAfterAFullRestart() throws Exception {
    form(3);
    LocalNode node = cluster.node(2);
    cluster.close();
    copy(node.config.dataDir().resolve("raft"), root.resolve("raft"));
    copy(node.config.dataDir().resolve("replica"), root.resolve("replica"));
    cluster.startAll();
    for (int i = 0; i < 20; i++) {
      cluster.leader().commit(new IncarnationCommand.ReportClock());
    }
    long committed = cluster.leader().member().raftState().commitIndex();
    awaitSeen(node, seen -> seen.heldIndex() >= committed - 2);
    cluster.close();
    move(node.config.dataDir().resolve("raft"), root.resolve("newest-raft"));
    move(node.config.dataDir().resolve("replica"), root.resolve("newest-replica"));
    copy(root.resolve("raft"), node.config.dataDir().resolve("raft"));
    copy(root.resolve("replica"), node.config.dataDir().resolve("replica"));
    var first = cluster.node(1).start();
    var third = cluster.node(3).start();
    first.get(60, TimeUnit.SECONDS);
    third.get(60, TimeUnit.SECONDS);
    StartRefusedException refusal = refusal(node);
    assertTrue(refusal.getMessage().contains("has seen it hold log index"), refusal.getMessage());
  }

  /** A clone has all the data of its original, so only the running original can expose it. */
  @Test
  void aCloneOfARunningNodeIsRefused() throws Exception {
    form(3);
    LocalNode original = cluster.node(2);
    awaitQuiet(original.config.dataDir());
    copy(original.config.dataDir(), root.resolve("clone"));
    LocalNode clone = new LocalNode(original.name, root.resolve("clone"), cluster.peers);
    clone.config =
        NodeConfigs.of(
            original.name,
            root.resolve("clone"),
            original.config.ports().http(),
            new HostPort("127.0.0.1", TestPorts.next()),
            original.config.peers(),
            null);
    StartRefusedException refusal = unchanged(clone);
    assertEquals(Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains("is already running at"), refusal.getMessage());
    original.close();
    clone.start().get(60, TimeUnit.SECONDS);
    clone.close();
  }

  /** Waits until the other nodes have recorded this node's progress. */
  private void awaitSeen(LocalNode node, Predicate<ObservedProgress> isEnough) {
    for (LocalNode other : cluster.nodes) {
      if (other != node) {
        Path sightings = other.config.dataDir().resolve("sightings");
        Awaitility.await()
            .atMost(LocalCluster.WAIT_MAX)
            .until(() -> PeerProgressStore.open(sightings).of(node.name), isEnough);
      }
    }
  }

  /** Waits until a running member stops writing. */
  private static void awaitQuiet(Path directory) {
    Awaitility.await()
        .atMost(LocalCluster.WAIT_MAX)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(
            new Callable<Boolean>() {
              private Map<String, String> last = Map.of();

              @Override
              public Boolean call() throws IOException {
                Map<String, String> now = content(directory);
                boolean quiet = now.equals(last);
                last = now;
                return quiet;
              }
            });
  }

  private static StartRefusedException unchanged(LocalNode node) throws Exception {
    Map<String, String> before = content(node.config.dataDir());
    StartRefusedException refusal = refusal(node);
    assertEquals(before, content(node.config.dataDir()));
    return refusal;
  }

  private static StartRefusedException refusal(LocalNode node) {
    return refusal(node.start());
  }

  private static StartRefusedException refusal(CompletableFuture<RaftMember> start) {
    ExecutionException thrown =
        assertThrows(ExecutionException.class, () -> start.get(60, TimeUnit.SECONDS));
    return assertInstanceOf(StartRefusedException.class, thrown.getCause());
  }

  /** Names and modification times of all files. */
  private static Map<String, String> content(Path directory) throws IOException {
    Map<String, String> content = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        content.put(
            directory.relativize(file).toString(), Files.getLastModifiedTime(file).toString());
      }
    }
    // The node that owns a directory in use keeps writing to it, and an older copy keeps the
    // evidence against it.
    content
        .keySet()
        .removeIf(
            name -> Stream.of("raft", "sightings", "disk-history").anyMatch(name::startsWith));
    return content;
  }

  private static void move(Path from, Path to) throws IOException {
    Files.createDirectories(to.toAbsolutePath().getParent());
    Files.move(from, to);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
