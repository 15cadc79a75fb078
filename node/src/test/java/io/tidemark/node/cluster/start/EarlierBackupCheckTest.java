package io.tidemark.node.cluster.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.BackupSchedule;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EarlierBackupCheckTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final HostPort ADDRESS = new HostPort("127.0.0.1", 1);

  @TempDir Path directory;

  @Test
  void aClusterFormsWithoutBackupsOfThisNode() throws Exception {
    assertEquals(Optional.empty(), check(directory.resolve("new")).reasonToWait());
    save(1, "n2", 7);
    save(1, "a-n1", 7);
    save(1, "n1-2", 7);
    assertEquals(Optional.empty(), check(directory).reasonToWait());
  }

  @Test
  void aNodeThatJoinsByItselfNamesTheLatestBackupAndKeepsWaitingIfItIsMoved() throws Exception {
    Files.setLastModifiedTime(save(1, "n1", 900), FileTime.fromMillis(1_000));
    Path latest = save(2, "n1", 7);
    EarlierBackupCheck check = check(directory);
    String reason = check.reasonToWait().orElseThrow();
    assertTrue(reason.contains("tidemark snapshot restore " + latest), reason);
    Files.delete(latest);
    assertEquals(Optional.of(reason), check.reasonToWait());
  }

  @Test
  void anUnreadableDirectoryIsNotTakenForAnEmptyOne() throws Exception {
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    EarlierBackupCheck check = check(loop);
    assertTrue(check.reasonToWait().orElseThrow().contains("forms no cluster until"));
    Files.delete(loop);
    assertEquals(Optional.empty(), check.reasonToWait());
  }

  private Path save(int cluster, String node, int index) throws IOException {
    return Files.createFile(
        directory.resolve(
            "tidemark-%s-%s-%d.snapshot".formatted(new UUID(0, cluster), node, index)));
  }

  private EarlierBackupCheck check(Path backups) {
    NodeConfig config =
        NodeConfigs.of(
            NODE,
            directory,
            ADDRESS,
            ADDRESS,
            new TreeMap<>(Map.of(NODE, ADDRESS)),
            NodeConfig.JOIN_AUTO);
    return new EarlierBackupCheck(
        NodeConfigs.with(config, "backup", new BackupSchedule(backups, 10_000, 1, null)));
  }
}
