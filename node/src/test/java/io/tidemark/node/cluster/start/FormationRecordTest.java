package io.tidemark.node.cluster.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.files.DurableFiles;
import io.tidemark.node.config.Discovery;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.RecordPlaces;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.schedule.HungFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FormationRecordTest {

  private static final String CLUSTER = "0198c1d2-8d7b-4e2a-9c3f-0123456789ab";
  private static final String OTHER = "0198c1d2-8d7b-4e2a-9c3f-ba9876543210";

  @TempDir Path root;
  private final Map<String, String> flags = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();
  private Path data;
  private StateDirectory state;

  @BeforeEach
  void prepare() throws IOException {
    data = Files.createDirectory(root.resolve("data"));
    state = new StateDirectory(root.resolve("home/.local/state/tidemark"));
    flags.putAll(Map.of("name", "n1", "peers", "n1=127.0.0.1:7400"));
    environment.put("HOME", root.resolve("home").toString());
    environment.put("TMPDIR", root.toString());
  }

  @Test
  void aRecordedDirectoryFormsNoClusterUntilItIsForgotten() throws Exception {
    assertMayForm(data);
    keep(data);
    Files.delete(data);

    String refusal = refusal(data);
    for (String way : List.of(CLUSTER, "mount it", "--join existing", "snapshot restore")) {
      assertTrue(refusal.contains(way), refusal);
    }
    assertTrue(refusal.endsWith("forget --data-dir " + data + " --state-dir " + state.path()));
    assertTrue(state.forget(data));
    assertFalse(state.forget(data));
    assertMayForm(data);
  }

  @Test
  void anotherNameOrOtherPeersDoNotHideTheRecord() {
    keep(data);
    flags.putAll(Map.of("name", "n2", "peers", "n2=127.0.0.1:7500"));
    refusal(data);
  }

  @Test
  void everyPathToTheDirectoryFindsTheRecord() throws Exception {
    Path link = Files.createSymbolicLink(root.resolve("link"), data);
    keep(link);

    refusal(data);
    refusal(Files.createSymbolicLink(root.resolve("another link"), data));
    refusal(Path.of("").toAbsolutePath().relativize(root).resolve("./x/../data/"));
    assertTrue(state.forget(data));
    assertMayForm(link);
  }

  @Test
  void aLinkThatWasRedirectedFindsTheRecord() throws Exception {
    Path link = Files.createSymbolicLink(root.resolve("a link"), data);
    keep(link);
    Files.delete(link);
    Files.createSymbolicLink(link, Files.createDirectory(root.resolve("empty")));

    assertTrue(refusal(link).contains("--data-dir '" + link + "'"));
  }

  @Test
  void eachNodeOfAUserHasItsOwnRecord() throws Exception {
    Path second = root.resolve("second");
    keep(data);
    assertMayForm(second);
    keep(second);

    assertTrue(state.forget(second));
    refusal(data);
  }

  @Test
  void aDamagedRecordStillCountsAndIsRepairedByAStart() throws Exception {
    keep(data);
    for (Path file : DurableFiles.list(state.path())) {
      Files.write(file, new byte[] {(byte) 0xff, 0, '\\', 'u'});
    }

    assertTrue(refusal(data).contains("belonged to a cluster"));
    assertMayForm(root.resolve("unrelated"));
    keep(data);
    assertTrue(refusal(data).contains(CLUSTER));
  }

  @Test
  void anInterruptedFormationContinuesUnlessAnotherClusterIsRecorded() throws Exception {
    assertEquals(Optional.empty(), record(data).reasonToWait(OTHER));
    keep(data);
    assertEquals(Optional.empty(), record(data).reasonToWait(CLUSTER));
    assertThrows(StartRefusedException.class, () -> record(data).reasonToWait(OTHER));
  }

  @Test
  void aNodeThatJoinsByItselfWaits() throws Exception {
    keep(data);
    flags.put("join", "auto");
    assertFalse(record(data).reasonToWait(null).orElseThrow().contains("--join existing"));
  }

  @Test
  void aMistypedDirectoryIsRefusedWhileTheRightOneHasData() throws Exception {
    Path identity = Files.createFile(NodeFile.IDENTITY.in(data));
    keep(data);
    Discovery nothingTemporary =
        new Discovery(true, null, new RecordPlaces(List.of(state.path()), null, List.of()));
    FormationRecord mistyped =
        new FormationRecord(
            NodeConfigs.with(config(root.resolve("dta")), "discovery", nothingTemporary));

    String refusal =
        assertThrows(StartRefusedException.class, () -> mistyped.reasonToWait(null)).getMessage();
    assertTrue(refusal.contains("forget --data-dir " + data), refusal);
    Files.delete(identity);
    assertEquals(Optional.empty(), mistyped.reasonToWait(null));
  }

  @Test
  void temporaryDirectoriesAreUnrelatedUnlessTheConfigurationFileIsTheSame() throws Exception {
    Files.createFile(NodeFile.IDENTITY.in(data));
    keep(data);
    assertMayForm(root.resolve("next-run"));

    environment.put(
        "TIDEMARK_CONFIG", Files.writeString(root.resolve("node.yaml"), "name: n1").toString());
    keep(data);
    assertTrue(refusal(root.resolve("dta")).contains("Correct data_dir"));
    flags.put("peers", "n1=127.0.0.1:7500");
    assertMayForm(root.resolve("another-cluster"));
  }

  @Test
  void aServiceUsesItsStateDirectoryThatIsNotTheDataDisk() {
    environment.put("STATE_DIRECTORY", root.resolve("service") + ":" + data);
    keep(data.resolve("node"));
    assertTrue(refusal(data.resolve("node")).endsWith(root.resolve("service/tidemark").toString()));
  }

  @Test
  void xdgStateHomeReplacesTheHomeUnlessItIsRelative() {
    environment.put("XDG_STATE_HOME", root.resolve("xdg").toString());
    keep(data);
    assertFalse(Files.exists(state.path()));

    environment.put("XDG_STATE_HOME", "xdg");
    keep(data);
    assertTrue(Files.exists(state.path()));
  }

  @Test
  void aNodeWithNoPlaceOutsideItsDataSaysWhyAndStillForms() throws Exception {
    environment.put("HOME", Files.createSymbolicLink(root.resolve("link"), data).toString());
    assertTrue(record(data).keep(CLUSTER).orElseThrow().contains("inside the data directory"));
    assertEquals(List.of(), DurableFiles.list(data));

    environment.put("HOME", Files.createFile(root.resolve("file")).toString());
    assertTrue(record(data).keep(CLUSTER).orElseThrow().contains("can't be written"));
    assertMayForm(data);

    environment.put("HOME", "");
    assertEquals(Optional.of("it has no home directory"), record(data).keep(CLUSTER));
    assertMayForm(data);
  }

  @Test
  void theClusterIdFileIsTheRecordAndFollowsARestore() throws Exception {
    Path file = Files.writeString(root.resolve("cluster-id"), OTHER);
    flags.put("cluster_id_file", file.toString());
    keep(data);

    assertEquals(CLUSTER + "\n", Files.readString(file));
    assertFalse(Files.exists(state.path()));
  }

  @Test
  void aClusterIdFileThatOthersWriteNeedsNoWriteAccess() throws Exception {
    Path file = Files.createFile(root.resolve("cluster-id"));
    Files.createDirectory(root.resolve("cluster-id.tmp")); // Makes every write fail.
    flags.put("cluster_id_file", file.toString());
    environment.remove("HOME");
    assertTrue(record(data).keep(CLUSTER).isPresent());

    Files.writeString(file, CLUSTER);
    keep(data);
  }

  @Test
  void aFileWithOtherContentStaysAndTheStateDirectoryTakesItsPlace() throws Exception {
    Path file = Files.writeString(root.resolve("node.yaml"), "name: n1");
    flags.put("cluster_id_file", file.toString());
    keep(data);

    assertEquals("name: n1", Files.readString(file));
    refusal(data);
  }

  @Test
  void aThrowawayNodeKeepsNoRecord() throws Exception {
    flags.put("cluster_id_file", "none");
    keep(data);
    assertFalse(Files.exists(state.path()));
    assertMayForm(data);
  }

  @Test
  void aRecordWhoseDiskHangsDoesNotStopAStart() throws Exception {
    Path file = root.resolve("cluster-id");
    flags.put("cluster_id_file", file.toString());
    FormationRecord record = record(data);
    Path pipe = root.resolve("pipe");
    try (var _ = HungFile.at(pipe)) {
      Files.createSymbolicLink(file, pipe);
      assertEquals(
          Optional.of("the disk of that record doesn't respond"),
          record.keepWithin(Duration.ofMillis(50), CLUSTER));
      // The late attempt then finds the record, and writes nothing while the folder is deleted.
      Path answer = Files.writeString(root.resolve("answer"), CLUSTER);
      Files.move(answer, file, StandardCopyOption.ATOMIC_MOVE);
      try (var writer = new RandomAccessFile(pipe.toFile(), "rw")) {
        writer.writeBytes(CLUSTER);
      }
    }
    assertEquals(Optional.empty(), record.keepWithin(Duration.ofMinutes(1), CLUSTER));
  }

  private void keep(Path dataDir) {
    assertEquals(Optional.empty(), record(dataDir).keep(CLUSTER));
  }

  private void assertMayForm(Path dataDir) throws Exception {
    assertEquals(Optional.empty(), record(dataDir).reasonToWait(null));
  }

  private String refusal(Path dataDir) {
    StartRefusedException refusal =
        assertThrows(StartRefusedException.class, () -> record(dataDir).reasonToWait(null));
    assertEquals(StartRefusedException.Kind.CONFLICT, refusal.kind());
    return String.valueOf(refusal.getMessage());
  }

  private FormationRecord record(Path dataDir) {
    return new FormationRecord(config(dataDir));
  }

  private NodeConfig config(Path dataDir) {
    flags.put("data_dir", dataDir.toString());
    return assertInstanceOf(LoadedConfig.Valid.class, NodeConfigLoader.load("", flags, environment))
        .config();
  }
}
