package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.network.PortForward;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.Discovery;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.StartRefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster grows from n1, whose settings keep naming only itself. Then n1 loses its disk. */
@Timeout(180)
@Tag("slow")
class GrownClusterTest {

  @TempDir Path root;
  private LocalCluster cluster;
  private LocalNode founder;

  @BeforeEach
  void prepare() {
    cluster = new LocalCluster(root, 3);
    founder = cluster.node(1);
    set(founder, "peers", new TreeMap<>(Map.of(founder.name, founder.config.raft())));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aSurvivorWithoutAMajorityStopsTheFounderOverTlsAndForGood() throws Exception {
    TestingAuthority authority = new TestingAuthority(root.resolve("certs"));
    for (LocalNode node : cluster.nodes) {
      set(node, "peerTls", authority.issued(PeerTlsMode.REQUIRED, node.name));
    }
    String id = growAndLoseFounder(2);
    await(() -> cluster.node(2).member().leader() == null);

    assertRefused(id);
    cluster.node(2).close();
    assertRefused(id);
  }

  @Test
  void aFounderThatFormedInAPartitionHaltsWhenItEndsAndCanBeRejoined() throws Exception {
    String id = growAndLoseFounder(3);
    HostPort advertised = founder.config.raft();
    HostPort hidden = new HostPort("127.0.0.1", TestPorts.next());
    set(founder, "raft", hidden);
    founder.start().get().requireOnlyCluster();
    cluster.awaitRegistered(founder);
    try (var _ = new PortForward(advertised.port(), hidden.port())) {
      await(() -> !founder.faults.isEmpty());
    }
    assertEquals(Fault.Cause.REMOVED, founder.faults.element().cause());
    founder.close();
    assertRefused(id);

    // With join auto, an empty node that has been called waits instead of refusing.
    Path empty = root.resolve("empty");
    try (DataDirectory directory = DataDirectory.open(empty, founder.name)) {
      directory.recordOtherCluster(id);
    }
    set(founder, "dataDir", empty);
    set(founder, "raft", advertised);
    set(founder, "join", NodeConfig.JOIN_AUTO);
    var start = founder.start();
    await(() -> founder.waitingFor.contains("waits to be added to cluster " + id));
    change(
        cluster.node(2),
        new MemberChange(MemberChange.Action.REMOVE, founder.name, null, null, -1));
    add(cluster.node(2), founder);
    assertEquals(id, start.get().clusterId());
    assertFalse(Files.exists(empty.resolve("other-cluster")));
  }

  @Test
  void aFounderFormsAloneOnlyIfNoSettingPreventsIt() {
    NodeConfig alone = founder.config;
    assertTrue(alone.formsAlone());
    assertTrue(NodeConfigs.with(alone, "join", NodeConfig.JOIN_AUTO).formsAlone());
    assertFalse(NodeConfigs.with(alone, "join", NodeConfig.JOIN_EXISTING).formsAlone());
    assertFalse(NodeConfigs.with(alone, "peers", cluster.peers).formsAlone());
    assertFalse(
        NodeConfigs.with(alone, "discovery", new Discovery(true, root.resolve("id"), null))
            .formsAlone());
  }

  private String growAndLoseFounder(int size) throws Exception {
    String id = founder.start().get().clusterId();
    cluster.awaitRegistered(founder);
    for (LocalNode node : cluster.nodes.subList(1, size)) {
      set(node, "join", id);
      var start = node.start();
      add(founder, node);
      start.get();
      cluster.awaitRegistered(node);
    }
    founder.close();
    Files.move(founder.config.dataDir(), root.resolve("lost"));
    return id;
  }

  private void assertRefused(String id) {
    Exception thrown =
        assertThrows(Exception.class, () -> founder.start().get().requireOnlyCluster());
    StartRefusedException refusal =
        assertInstanceOf(
            StartRefusedException.class,
            thrown instanceof ExecutionException ? thrown.getCause() : thrown);
    assertEquals(StartRefusedException.Kind.CONFLICT, refusal.kind());
    assertTrue(refusal.getMessage().contains(id + " has called it"), refusal.getMessage());
    founder.close();
  }

  private static void add(LocalNode member, LocalNode node) {
    change(
        member, new MemberChange(MemberChange.Action.ADD, node.name, node.config.raft(), null, -1));
  }

  private static void change(LocalNode member, MemberChange change) {
    await(() ->
        member.member().roster().change(change, LocalNode.SUBMIT_MILLIS).join().verdict()
            == MemberChange.Verdict.DONE);
  }

  private static void set(LocalNode node, String component, Object value) {
    node.config = NodeConfigs.with(node.config, component, value);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(LocalCluster.WAIT_MAX).until(condition);
  }
}
