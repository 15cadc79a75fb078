package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.BackupSchedule;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("slow")
final class EmptyBesideBackupsTest {

  @TempDir Path root;

  @Test
  void oneFoundersBackupPreventsANewClusterButNotAJoin() throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 3)) {
      LocalNode node = cluster.node(3);
      Path backup = giveBackup(node);
      var first = cluster.node(1).start();
      var second = cluster.node(2).start();
      for (int attempt = 0; attempt < 2; attempt++) {
        String refusal = assertThrows(ExecutionException.class, node.start()::get).toString();
        assertTrue(refusal.contains("tidemark snapshot restore " + backup), refusal);
        assertTrue(refusal.contains("To start afresh"), refusal);
      }
      assertFalse(first.isDone() || second.isDone());

      Files.delete(backup);
      String id = node.start().get().clusterId();
      assertEquals(id, first.get().clusterId());
      assertEquals(id, second.get().clusterId());

      node.close();
      giveBackup(node);
      node.config = NodeConfigs.with(node.config, "dataDir", root.resolve("empty"));
      node.config = NodeConfigs.with(node.config, "join", NodeConfig.JOIN_AUTO);
      var _ = node.start();
      Awaitility.await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() -> node.waitingFor.contains("waits to be added to cluster " + id));
    }
  }

  private Path giveBackup(LocalNode node) throws IOException {
    node.config =
        NodeConfigs.with(node.config, "backup", new BackupSchedule(root, 10_000, 1, null));
    return Files.createFile(
        root.resolve("tidemark-%s-%s-7.snapshot".formatted(new UUID(0, 1), node.name)));
  }
}
