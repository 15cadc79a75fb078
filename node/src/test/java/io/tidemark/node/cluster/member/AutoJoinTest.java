package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.StartRefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class AutoJoinTest {

  @TempDir Path root;

  @Test
  void aRefusedNodeKeepsItsDataUnlessItsClusterConfirmsARemoval() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 3)) {
      cluster.startAll();
      cluster.node(3).close();
      Path data = cluster.node(3).config.dataDir();
      Files.move(data.resolve("raft"), root.resolve("lost"));

      assertRefusedAndKept(cluster, data);
      cluster.nodes.forEach(LocalNode::close);
      assertRefusedAndKept(cluster, data);
    }
  }

  @Test
  void aRemovedNodeSetsItsDataAsideAndCanBeAddedAgain() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 2)) {
      cluster.startAll();
      LocalNode node = cluster.node(2);
      cluster.change(new MemberChange(MemberChange.Action.REMOVE, node.name, null, null, -1));
      node.close();

      configure(node, root.resolve("no-cluster-id"));
      CompletableFuture<RaftMember> start = node.start();
      awaitWaiting(node, "waits to be added");
      assertTrue(Files.exists(node.config.dataDir().resolve("removed/identity")));

      cluster.change(
          new MemberChange(MemberChange.Action.ADD, node.name, node.config.raft(), null, -1));
      start.get(LocalCluster.WAIT_MAX.toSeconds(), TimeUnit.SECONDS);
      cluster.awaitRegistered(node);
      assertFalse(Files.exists(node.config.dataDir().resolve("removed")));
    }
  }

  @Test
  void aFounderThatWasRemovedNeverFormsAnotherCluster() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 1)) {
      cluster.startAll();
      LocalNode node = cluster.node(1);
      String id = node.member().clusterId();
      node.close();
      try (DataDirectory directory = DataDirectory.open(node.config.dataDir(), node.name)) {
        directory.setAside();
      }

      configure(node, root.resolve("no-cluster-id"));
      node.start();
      awaitWaiting(node, "waits to be added to cluster " + id);
      assertFalse(Files.exists(node.config.dataDir().resolve("identity")));
    }
  }

  @Test
  void anEmptyFounderFormsNoClusterWhileTheFileNamesOne() throws Exception {
    String id = "0198c1d2-8d7b-4e2a-9c3f-0123456789ab";
    Path idFile = Files.writeString(root.resolve("cluster-id"), id);
    try (LocalCluster cluster = new LocalCluster(root, 1)) {
      LocalNode node = cluster.node(1);
      configure(node, idFile);
      CompletableFuture<RaftMember> start = node.start();
      awaitWaiting(node, "only joins cluster " + id);
      assertFalse(Files.exists(node.config.dataDir().resolve("identity")));

      Files.delete(idFile);
      start.get(LocalCluster.WAIT_MAX.toSeconds(), TimeUnit.SECONDS);
      cluster.awaitRegistered(node);
    }
  }

  private static void configure(LocalNode node, Path idFile) {
    Map<String, String> values = ConfigReport.values(node.config);
    Map<String, String> flags =
        new HashMap<>(Map.of("join", "auto", "cluster_id_file", idFile.toString()));
    List.of("name", "data_dir", "peers")
        .forEach(key -> flags.put(key, values.getOrDefault(key, "")));
    node.config =
        assertInstanceOf(LoadedConfig.Valid.class, NodeConfigLoader.load("", flags, Map.of()))
            .config();
  }

  private static void awaitWaiting(LocalNode node, String reason) {
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(() -> node.waitingFor.contains(reason));
  }

  private static void assertRefusedAndKept(LocalCluster cluster, Path data) {
    try (LocalNode node =
        new LocalNode(new NodeName("n3"), data, cluster.peers, NodeConfig.JOIN_AUTO)) {
      ExecutionException refused =
          assertThrows(
              ExecutionException.class,
              () -> node.start().get(LocalCluster.WAIT_MAX.toSeconds(), TimeUnit.SECONDS));
      assertInstanceOf(StartRefusedException.class, refused.getCause());
    }
    assertTrue(Files.exists(data.resolve("identity")));
    assertFalse(Files.exists(data.resolve("removed")));
  }
}
