package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.exchange.ProbeStore;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.RaftStorageFiles;
import io.tidemark.node.cluster.start.StartExchange;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.replica.disk.StoredTerm;
import io.tidemark.replica.ratis.RaftSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JoiningNodeTest {
  @TempDir Path root;

  @Test
  void aNodeThatRestartsAfterItsAdmissionTakesTheTestBeforeRaftRuns() throws Exception {
    String id = UUID.randomUUID().toString();
    NodeName name = new NodeName("n2");
    try (LocalCluster cluster = new LocalCluster(root, 1);
        DataDirectory directory = DataDirectory.open(root.resolve("n2"), name)) {
      directory.record(Identity.joining(id, name, new TreeMap<>(cluster.peers), Set.of(), 1));
      LocalNode node = cluster.node(1);
      StartExchange exchange = new StartExchange(node.config, node, MasterKeys.NONE);
      exchange.open(
          directory,
          PeerProgressStore.open(directory.peerProgress()),
          new OlderDiskGuard(node.config, directory, node.faults::add));
      var response = exchange.probeStore(new ProbeStore.Request(id, null, UUID.randomUUID()));
      assertTrue(String.valueOf(response.join().result().error()).contains("no archive location"));
    }
  }

  @Test
  void anAdmittedNodeKeepsItsTermAndVoteWhenItStartsOver() throws Exception {
    String id = UUID.randomUUID().toString();
    NodeName name = new NodeName("n2");
    try (LocalCluster cluster = new LocalCluster(root, 1);
        DataDirectory directory = DataDirectory.open(root.resolve("n2"), name)) {
      directory.record(
          Identity.joining(id, name, new TreeMap<>(cluster.peers), Set.of(), 1).admittedIn(5));
      RaftStorageFiles files = new RaftStorageFiles(directory.raft(), directory.replica(), id);
      files.reset(RaftSettings.of(directory.raft()).toProperties());
      Path meta = files.current().resolve("raft-meta");
      files.raiseTerm(5);
      assertEquals(5, StoredTerm.require(meta, 0));
      Files.writeString(meta, "term=6\nvotedFor=n1\n");
      Files.createFile(files.current().resolve("log_inprogress_0"));

      files.startOver();
      files.raiseTerm(5);

      assertEquals(List.of(meta), DurableFiles.list(files.current()));
      assertEquals("term=6\nvotedFor=n1\n", Files.readString(meta));
    }
    try (DataDirectory directory = DataDirectory.open(root.resolve("n2"), name)) {
      assertEquals(5, directory.identity().orElseThrow().admissionTerm());
    }
  }
}
