package io.tidemark.node.cluster.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.RecordedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgressRecordTest {

  private static final String CLUSTER = "0198c1d2-8d7b-4e2a-9c3f-0123456789ab";
  private static final String OTHER = "0198c1d2-8d7b-4e2a-9c3f-ba9876543210";
  private static final Sighting SEEN =
      new Sighting(CLUSTER, List.of(new Sighting.Start(1, -1)), Sighting.FOUNDER, 0, 100, 1);

  @TempDir Path root;
  private final Map<String, String> flags = new HashMap<>();
  private Path data;
  private Path state;
  private long nonce;

  @BeforeEach
  void prepare() {
    data = root.resolve("data");
    state = root.resolve("state/tidemark");
    flags.putAll(Map.of("name", "n1", "peers", "n1=127.0.0.1:7400,n2=127.0.0.1:7401"));
  }

  @Test
  void anOlderCopyIsRefusedUntilTheOperatorAcceptsIt() throws Exception {
    run(CLUSTER, -1, 100);
    DurableFiles.deleteTree(data);

    String refusal =
        assertThrows(StartRefusedException.class, () -> run(CLUSTER, 50, 60)).getMessage();

    assertTrue(refusal.startsWith("data directory " + data + " of node n1 is an older"), refusal);
    assertTrue(refusal.endsWith("forget --data-dir %s --state-dir %s".formatted(data, state)));
    assertTrue(new StateDirectory(state).forget(data));
    assertEquals(Optional.empty(), run(CLUSTER, 50, 60));
  }

  @Test
  void aRestoreIntoTheSameDirectoryStarts() throws Exception {
    run(CLUSTER, -1, 100);
    for (String restored : List.of(OTHER, OTHER)) {
      DurableFiles.deleteTree(data);
      try (DataDirectory directory = DataDirectory.openForRestore(data)) {
        directory.record(Identity.restored(restored, new NodeName("n1"), config().peers()));
      }
      assertEquals(Optional.empty(), run(restored, 1, 50));
    }
  }

  @Test
  void aDiskThatIsMovedAwayAndBackStarts() throws Exception {
    run(CLUSTER, -1, 100);
    data = Files.move(data, root.resolve("elsewhere"));
    assertEquals(Optional.empty(), run(CLUSTER, 100, 200));
    data = Files.move(data, root.resolve("data"));
    assertEquals(Optional.empty(), run(CLUSTER, 200, 300));
  }

  @Test
  void containersThatShareAPathAndAStateDirectoryHaveARecordEach() throws Exception {
    run(CLUSTER, -1, 100);
    DurableFiles.deleteTree(data);
    assertEquals(Optional.empty(), run(OTHER, -1, 10));
    DurableFiles.deleteTree(data);
    flags.put("name", "n2");
    assertEquals(Optional.empty(), run(CLUSTER, -1, 10));
    assertEquals(3, DurableFiles.list(state).size());
  }

  @Test
  void aDamagedRecordCountsAsAbsentAndIsReported() throws Exception {
    run(CLUSTER, -1, 100);
    Files.writeString(DurableFiles.list(state).getFirst(), "torn");

    assertTrue(run(CLUSTER, 100, 200).orElseThrow().contains("was unreadable"));
    assertEquals(Optional.empty(), run(CLUSTER, 200, 300));
  }

  @Test
  void aLogThatWasPutBackAloneIsRefusedWithoutARecord() throws Exception {
    flags.put("cluster_id_file", "none");
    run(CLUSTER, -1, 100);

    assertFalse(Files.exists(state));
    assertTrue(Files.exists(NodeFile.DISK_HISTORY.in(data)));
    assertThrows(StartRefusedException.class, () -> run(CLUSTER, 99, 99));
  }

  @Test
  void aRecordThatIsOlderThanItsTemporaryFolderIsOfAnotherTrial() throws Exception {
    data = root.resolve("trial/data");
    run(CLUSTER, -1, 100);
    DurableFiles.deleteTree(data);
    Files.setLastModifiedTime(DurableFiles.list(state).getFirst(), FileTime.fromMillis(0));

    assertEquals(Optional.empty(), run(CLUSTER, 50, 60));
  }

  @Test
  void aStateDirectoryThatGoesWithTheContainerIsReportedIfTheDataStays() {
    assertTrue(
        fault(path -> path.equals(data) ? "ext4" : "overlay").orElseThrow().contains("lost"));
    assertEquals(Optional.empty(), fault(_ -> "overlay"));
    assertEquals(Optional.empty(), fault(_ -> "ext4"));
  }

  @Test
  void aRecordThatCannotBeWrittenIsReportedUnlessThereIsAClusterIdFile() throws IOException {
    Files.createFile(root.resolve("state"));
    assertTrue(fault(_ -> "ext4").orElseThrow().contains("can't be written"));
    flags.put("cluster_id_file", root.resolve("cluster-id").toString());
    assertEquals(Optional.empty(), fault(_ -> "ext4"));
  }

  @Test
  void aWriteThatHangsIsReportedUntilItEnds() {
    CompletableFuture<String> hanging = new CompletableFuture<>();
    CompletableFuture<String> disk = new CompletableFuture<>();
    AtomicLong nanos = new AtomicLong();
    ProgressRecord.FileSystems hung =
        _ -> {
          hanging.complete("");
          return disk.join();
        };
    ProgressRecord record = new ProgressRecord(config(), CLUSTER, hung, nanos::get);
    CompletableFuture<Void> write = CompletableFuture.runAsync(() -> record.write(SEEN));
    CompletableFuture.anyOf(hanging, write).join();
    assertEquals(Optional.empty(), record.fault());

    nanos.set(OlderDiskGuard.RECORD_WAIT_MAX.toNanos() + 1);
    assertEquals(Optional.of("its state directory doesn't respond"), record.fault());

    disk.complete("ext4");
    write.join();
    assertEquals(Optional.empty(), record.fault());
  }

  private Optional<String> fault(ProgressRecord.FileSystems fileSystems) {
    ProgressRecord record = new ProgressRecord(config(), CLUSTER, fileSystems, () -> 0);
    record.write(SEEN);
    return record.fault();
  }

  /** Starts and stops a member, and returns its finding. */
  private Optional<String> run(String cluster, long lastIndex, long committed) throws Exception {
    NodeConfig config = config();
    try (DataDirectory directory = DataDirectory.open(data, config.name())) {
      OlderDiskGuard guard = new OlderDiskGuard(config, directory, new RecordedFaults());
      directory.record(Identity.prepared(cluster, config.name(), config.peers(), null).formed());
      guard.begin(++nonce, lastIndex);
      guard.run();
      guard.follow(() -> committed);
      guard.keepRecord();
      guard.close();
      return guard.recordFault();
    }
  }

  private NodeConfig config() {
    flags.put("data_dir", data.toString());
    Map<String, String> environment =
        Map.of("XDG_STATE_HOME", root.resolve("state").toString(), "TMPDIR", root.toString());
    return assertInstanceOf(LoadedConfig.Valid.class, NodeConfigLoader.load("", flags, environment))
        .config();
  }
}
