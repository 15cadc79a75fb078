package io.tidemark.node.cluster.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node n1 of three, with a log that ends at 50. The test plays its peers. */
final class OlderDiskGuardTest {

  private static final String CLUSTER = "7f1c2a34-0000-4000-8000-000000000001";
  private static final long LAST_INDEX = 50;

  @TempDir Path data;
  private final CompletableFuture<Fault> halt = new CompletableFuture<>();
  private NodeConfig config;
  private DataDirectory directory;
  private Identity identity;
  private OlderDiskGuard guard;
  private long nonce;

  @BeforeEach
  void start() throws Exception {
    SortedMap<NodeName, HostPort> peers = new TreeMap<>();
    for (int i = 1; i <= 3; i++) {
      peers.put(new NodeName("n" + i), new HostPort("127.0.0.1", 7400 + i));
    }
    NodeName self = peers.firstKey();
    config =
        NodeConfigs.of(
            self, data, new HostPort("127.0.0.1", 1), peers.firstEntry().getValue(), peers, null);
    directory = DataDirectory.open(data, self);
    identity = Identity.prepared(CLUSTER, self, peers, null).formed();
    directory.record(identity);
    guard = begin();
    guard.run();
  }

  @AfterEach
  void stop() throws IOException {
    directory.close();
  }

  @Test
  void anOlderCopyIsToldSoEvenIfAnotherMemberWentBackToo() throws Exception {
    record("n3", sighting(30, 60));
    SortedMap<String, Sighting> seenByIntact =
        new TreeMap<>(Map.of("n1", sighting(10, 100), "n3", sighting(31, 100)));

    assertEquals(
        Optional.empty(), guard.respond(new Probe.Request("n2", true, null, null, seenByIntact)));

    String detail = halt.get(60, TimeUnit.SECONDS).detail();
    assertTrue(detail.contains("of node n1 is an older copy: node n2 has seen it"), detail);
    assertThrows(StartRefusedException.class, this::begin);
  }

  @Test
  void aDisputeThatHaltsTheNodeIsSaved() throws Exception {
    record("n3", sighting(30, 60));

    guard.respond(
        new Probe.Request("n2", true, null, null, new TreeMap<>(Map.of("n3", sighting(31, 100)))));

    String detail = halt.get(60, TimeUnit.SECONDS).detail();
    assertTrue(detail.contains("two histories of node n3"), detail);
    Set<NodeName> voters = config.peers().keySet();
    assertEquals(Optional.of(detail), begin().compare(Map.of(), voters, voters));
  }

  @Test
  void onlyAPeerWithAnotherConfigurationIsSentFormerMembers() throws IOException {
    record("n3", sighting(30, 60));
    record("former", sighting(40, 60));
    identity = identity.withMembers(config.peers(), Set.of(), 70);
    directory.update(_ -> identity);
    record("n2", sighting(20, 80));

    assertEquals(Set.of("n2", "n3"), guard.othersFor(new NodeName("n2")).keySet());
    assertEquals(Set.of("former", "n2", "n3"), guard.othersFor(new NodeName("n3")).keySet());
  }

  private OlderDiskGuard begin() throws IOException, StartRefusedException {
    OlderDiskGuard started = new OlderDiskGuard(config, directory, halt::complete);
    started.begin(++nonce, LAST_INDEX);
    return started;
  }

  private void record(String peer, Sighting report) {
    guard.record(
        new NodeName(peer),
        StartExchange.recorded(
            identity,
            Probe.ObservedProgress.NOTHING,
            Probe.Skips.NONE,
            MasterKeys.NONE,
            null,
            new TreeMap<>(Map.of(peer, report))));
  }

  private Sighting sighting(long process, long heldIndex) {
    return new Sighting(
        CLUSTER,
        List.of(new Sighting.Start(process, LAST_INDEX)),
        Sighting.FOUNDER,
        identity.members().index(),
        heldIndex,
        1);
  }
}
