package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.start.FormationRecord;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartOverTest {

  @TempDir Path root;

  @Test
  void forgettingDeletesTheRecordOfOneDirectoryAndCanBeRepeated() throws IOException {
    Path state = root.resolve("tidemark");
    record("kept");
    List<Path> kept = DurableFiles.list(state);
    record("lost");

    assertTrue(forget(state).out().startsWith("forgot the cluster of"));
    assertEquals(kept, DurableFiles.list(state));
    CommandRun again = forget(state);
    assertEquals(0, again.exit());
    assertTrue(again.out().startsWith("found no record of"));
  }

  @Test
  void aStateDirectoryThatCannotBeReadIsAnError() throws IOException {
    CommandRun run = forget(Files.createFile(root.resolve("file")));
    assertEquals(1, run.exit());
    assertFalse(run.err().isEmpty());
  }

  private CommandRun forget(Path state) {
    return CommandRun.run(
        "node", "forget", "--data-dir=" + root.resolve("lost"), "--state-dir=" + state);
  }

  private void record(String dataDir) {
    LoadedConfig loaded =
        NodeConfigLoader.load(
            "",
            Map.of(
                "name",
                "n1",
                "peers",
                "n1=127.0.0.1:7400",
                "data_dir",
                root.resolve(dataDir).toString()),
            Map.of("XDG_STATE_HOME", root.toString()));
    FormationRecord record =
        new FormationRecord(assertInstanceOf(LoadedConfig.Valid.class, loaded).config());
    assertEquals(Optional.empty(), record.keep("0198c1d2-8d7b-4e2a-9c3f-0123456789ab"));
  }
}
