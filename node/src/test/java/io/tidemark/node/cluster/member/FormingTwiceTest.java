package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.start.StateDirectory;
import io.tidemark.node.config.Discovery;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.RecordPlaces;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes lose their data, but keep their state directories. */
@Timeout(180)
@Tag("slow")
final class FormingTwiceTest {

  @TempDir Path root;

  @Test
  void oneFoundersRecordKeepsAllFromFormingUntilItIsForgotten() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 3)) {
      cluster.startAll();
      String id = cluster.node(1).member().clusterId();
      LocalNode recorder = cluster.node(3);
      // As after an upgrade, the node has data but no record.
      recorder.close();
      StateDirectory state = giveStateDirectory(recorder);
      recorder.start().get();
      for (LocalNode node : cluster.nodes) {
        loseData(node);
      }

      var first = cluster.node(1).start();
      var second = cluster.node(2).start();
      assertRefused(recorder, id);
      assertEquals(List.of(), NodeFile.foundIn(cluster.node(1).config.dataDir()));

      assertTrue(state.forget(recorder.config.dataDir()));
      String next = recorder.start().get().clusterId();
      assertNotEquals(id, next);
      assertEquals(next, first.get().clusterId());
      assertEquals(next, second.get().clusterId());
    }
  }

  @Test
  void aRecordDoesNotKeepANodeFromRejoining() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 3)) {
      LocalNode lost = cluster.node(3);
      giveStateDirectory(lost);
      cluster.startAll();
      String id = lost.member().clusterId();
      loseData(lost);

      lost.config = NodeConfigs.with(lost.config, "join", NodeConfig.JOIN_AUTO);
      var start = lost.start();
      cluster.change(new MemberChange(MemberChange.Action.REMOVE, lost.name, null, null, -1));
      cluster.change(
          new MemberChange(MemberChange.Action.ADD, lost.name, lost.config.raft(), null, -1));
      assertEquals(id, start.get().clusterId());
    }
  }

  private StateDirectory giveStateDirectory(LocalNode node) {
    Path state = root.resolve("state");
    RecordPlaces places = new RecordPlaces(List.of(state), null, List.of());
    node.config = NodeConfigs.with(node.config, "discovery", new Discovery(true, null, places));
    return new StateDirectory(state);
  }

  private static void loseData(LocalNode node) throws IOException {
    node.close();
    DurableFiles.deleteTree(node.config.dataDir());
  }

  private static void assertRefused(LocalNode node, String id) {
    ExecutionException thrown = assertThrows(ExecutionException.class, () -> node.start().get());
    String refusal = assertInstanceOf(StartRefusedException.class, thrown.getCause()).getMessage();
    assertTrue(refusal.contains("belonged to cluster " + id), refusal);
    node.close();
  }
}
