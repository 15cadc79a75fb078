package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Nodes that all start from one template, as in a StatefulSet, and a reconciler beside them. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class SelfHealingIT {

  @AutoClose private final RealCluster cluster = RealCluster.of(3, 2);

  private final Path idFile = cluster.directory().resolve("cluster-id");
  private final Set<String> issued = new HashSet<>();

  @Test
  void theVotersFollowTheListAndLostFoundersNeverFormASecondCluster() throws IOException {
    for (RealNode node : cluster.everyone()) {
      node.flags()
          .addAll(
              List.of(
                  "--join",
                  "auto",
                  "--advertise",
                  address(node),
                  "--cluster-id-file",
                  idFile.toString()));
      cluster.start(node);
    }
    cluster.awaitAllReady();
    cluster.putNamespaces();
    String id = cluster.node(0).cluster().path("cluster_id").asString();

    growWithTwoReconcilers(id);
    shrinkFromUnderTheLeader();
    assertEquals(id + "\n", Files.readString(idFile));
    Files.delete(idFile);
    loseAFounder();
    assertEquals(id + "\n", Files.readString(idFile));
    comeBackWithAnOldDirectory(id);
    loseAllFounders(id);
  }

  private void growWithTwoReconcilers(String id) {
    cluster.spares().forEach(node -> awaitWaiting(node, "waits to be added to cluster " + id));
    try (RealProcess other = cluster.command("cluster", "reconcile", "--voters", list(5))) {
      reconcile(5);
      assertEquals(0, other.exitCode(), other::output);
    }
    assertVoters(5);
  }

  private void shrinkFromUnderTheLeader() {
    cluster.transferLeadership(cluster.spares().getLast());
    String output = reconcile(3);
    assertTrue(output.contains("transfer leadership to n"), output);
    assertVoters(3);
    cluster.spares().forEach(node -> assertNotEquals(0, node.process().exitCode()));
  }

  /** The initiator, and without the id file: only its peers tell it that the cluster exists. */
  private void loseAFounder() {
    RealNode lost = cluster.node(0);
    lost.kill();
    assertFalse(reconcile(3).contains("remove"), "a member that is down stays");
    lost.wipe();
    cluster.start(lost);
    awaitWaiting(lost, "waits to be added");
    // Until a peer has reconnected, it reports the node as down, which the reconciler leaves alone.
    for (RealNode peer : cluster.nodes().subList(1, 3)) {
      peer.await(
          RealCluster.PATIENCE,
          "sees that n1 is empty",
          () -> peer.cluster().at("/members/0/awaits_rejoin").asBoolean());
    }
    String output = reconcile(3);
    assertTrue(output.contains("remove n1, which lost its data"), output);
    assertVoters(3);
  }

  private void comeBackWithAnOldDirectory(String id) {
    RealNode removed = cluster.spares().getFirst();
    cluster.start(removed);
    awaitWaiting(removed, "waits to be added to cluster " + id);
    assertTrue(Files.exists(removed.dataDir().resolve("removed/identity")));
    assertEquals("not_ready", removed.generate("{}").code());
    assertFalse(reconcile(3).contains("add"), "an unlisted node stays out");
    reconcile(4);
    assertVoters(4);
    assertFalse(Files.exists(removed.dataDir().resolve("removed")));
  }

  private void loseAllFounders(String id) throws IOException {
    cluster.killAll();
    cluster.nodes().forEach(RealNode::wipe);
    cluster.startAll();
    for (RealNode node : cluster.nodes()) {
      awaitWaiting(node, "only joins cluster " + id);
    }
    for (RealNode node : cluster.nodes()) {
      assertFalse(Files.exists(node.dataDir().resolve("identity")));
    }

    Files.delete(idFile);
    cluster.awaitAllReady();
    assertNotEquals(id, cluster.node(0).cluster().path("cluster_id").asString());
  }

  private String reconcile(int voters) {
    return cluster.run("cluster", "reconcile", "--voters", list(voters), "--timeout", "50s");
  }

  private void assertVoters(int count) {
    List<RealNode> voters = cluster.everyone().subList(0, count);
    for (RealNode node : voters) {
      node.awaitReady(RealCluster.PATIENCE);
      assertTrue(issued.add(node.issue(IdKind.SEQUENCE)), "an ID was issued twice");
    }
    Awaitility.await("the members")
        .atMost(RealCluster.PATIENCE)
        .until(
            () -> voters.getLast().cluster().path("members").findValuesAsString("name"),
            voters.stream().map(RealNode::name).toList()::equals);
  }

  /** A waiting node is live, and gives its reason. */
  private static void awaitWaiting(RealNode node, String reason) {
    node.await(RealCluster.PATIENCE, reason, () -> readiness(node).contains(reason));
    assertTrue(node.get("/health/liveness").ok());
  }

  private static String readiness(RealNode node) {
    try {
      return node.tryCall("GET", "/health/readiness", Map.of(), null).json().toString();
    } catch (IOException e) {
      return "";
    }
  }

  private String list(int voters) {
    return cluster.everyone().stream()
        .limit(voters)
        .map(node -> node.name() + "=" + address(node))
        .collect(Collectors.joining(","));
  }

  private static String address(RealNode node) {
    return "127.0.0.1:" + node.raftPort();
  }
}
