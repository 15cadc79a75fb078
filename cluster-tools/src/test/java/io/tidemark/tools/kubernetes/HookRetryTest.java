package io.tidemark.tools.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.files.PrivateFiles;
import io.tidemark.http.json.ApiJson;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;

/** The chart's hooks fail at every step, and are retried with the same values and with others. */
@Tag("slow")
@Isolated
final class HookRetryTest {
  private static final String DOMAIN = "tm-peers";
  private static final String RECORD = "configmaps/tm-cluster";
  private static final String FIRST_CLAIM = "persistentvolumeclaims/data-tm-0";
  private static final String LOST_CLUSTER = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final NodeName NODE = new NodeName("tm-0");

  @TempDir Path directory;
  private FakeApiServer kubernetes;
  private Release release;
  private Path dataDir;
  private StringWriter log = new StringWriter();

  @BeforeEach
  void start() throws IOException {
    kubernetes = new FakeApiServer(directory);
    release = kubernetes.release();
    emptyNamespace();
    writeBackup(directory.resolve("good"));
  }

  @AfterEach
  void stop() {
    kubernetes.close();
  }

  @Test
  void aFirstInstallContinuesWhereItFailed() throws Throwable {
    Executable install =
        () -> prepare("--voters=3", "--root-key", "--master-key", "--certificates");
    install.execute();
    Set<String> complete = Set.copyOf(kubernetes.objects.keySet());
    failAtEachWrite(
        this::emptyNamespace,
        install,
        () -> {
          var secrets = new HashMap<>(kubernetes.objects);
          secrets.remove(RECORD);
          install.execute();
          assertEquals(complete, kubernetes.objects.keySet());
          secrets.forEach((path, secret) -> assertEquals(secret, kubernetes.objects.get(path)));
          assertTrue(emptyVotersWouldForm());
        });
  }

  @Test
  void aScaleUpContinuesWhereItFailed() throws Throwable {
    failAtEachWrite(
        this::runningCluster,
        () -> prepare("--voters=5"),
        () -> {
          prepare("--voters=5");
          assertEquals(5, ClusterConfigMap.read(release).voters());
          assertEquals(
              LOST_CLUSTER, ClusterConfigMap.read(release).get(ClusterConfigMap.CLUSTER_ID));
        });
  }

  @Test
  void aFailedPreparationOfARestoreIsOnlyContinuedAsARestore() throws Throwable {
    failAtEachWrite(
        this::lostCluster,
        () -> prepareRestore("good", 3),
        () -> {
          assertRefused("restore", () -> prepare("--voters=3"));
          assertFalse(emptyVotersWouldForm());
          prepareRestore("good", 3);
          assertTrue(ClusterConfigMap.read(release).isRestoring());
          assertTrue(kubernetes.objects.containsKey(FIRST_CLAIM));
          assertFalse(emptyVotersWouldForm());
        });
  }

  @Test
  void aRestoreContinuesWhereItFailed() throws Throwable {
    failAtEachWrite(
        () -> {
          lostCluster();
          prepareRestore("good", 3);
        },
        () -> restore("good", 1),
        () -> {
          assertFalse(emptyVotersWouldForm());
          boolean finished = ClusterConfigMap.read(release).hasCluster();
          prepareRestore("good", 3);
          restore("good", 987_654);
          assertRestored();
          assertEquals(finished, log.toString().contains("nothing is restored"));
          assertEquals(!finished, log.toString().contains("987654"), "the retry's bound counts");
        });
  }

  @Test
  void anExactRestoreFromTheArchiveContinuesWhereItFailed() throws Throwable {
    String url = copyOfGoldenArchive().toUri().toString();
    Path key = PrivateFiles.recreate(directory.resolve("master.key"));
    Files.writeString(key, "0123456789abcdef".repeat(4));
    Path work = Files.createDirectory(directory.resolve("work"));
    Executable restore =
        () ->
            restoreWith(
                "--from-archive=" + url,
                "--work-dir=" + work,
                "--never-forced",
                "--fence-live",
                "--",
                "--encryption-key-file=" + key);
    failAtEachWrite(
        () -> {
          lostCluster();
          prepareRestore(url, 3);
        },
        restore,
        () -> {
          assertFalse(emptyVotersWouldForm());
          restore.execute();
          assertRestored();
          assertEquals(0, work.toFile().list().length);
        });
  }

  @Test
  void aFailedRestoreCanBeRetriedWithOtherValuesButNotWithout() throws Exception {
    prepareRestore("mistyped", 3);
    assertThrows(IOException.class, () -> restore("mistyped", 1));
    assertRefused("has not finished", () -> prepare("--voters=3"));
    assertFalse(emptyVotersWouldForm());

    kubernetes.objects.remove("secrets/tm-root-key");
    prepareRestore("good", 5);
    restore("good", 1);
    assertRestored();
    prepare("--voters=5");
    assertRestored();
  }

  @Test
  void theEmptyClaimOfAFailedRestoreIsNotTakenForACluster() throws Exception {
    prepareRestore("good", 3);
    kubernetes.objects.remove(RECORD);
    assertRefused("empty volumes would form a new cluster", () -> prepare("--voters=3"));
    assertFalse(emptyVotersWouldForm());
  }

  @Test
  void aRestoreKeepsDataThatItDidNotWrite() throws Exception {
    prepareRestore("good", 3);
    Path foreign = Files.createFile(Files.createDirectory(dataDir).resolve("identity"));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertRefused("has data", () -> restore("good", 1));
    }
    assertTrue(Files.exists(foreign));
  }

  @Test
  void aRestoreThatAnOlderVersionBeganIsContinued() throws Exception {
    prepareRestore("good", 3);
    ClusterConfigMap.read(release)
        .without(ClusterConfigMap.PEERS_AFTER_RESTORE)
        .with(ClusterConfigMap.PEERS, release.peers(1, DOMAIN))
        .save();
    assertRefused("awaits no restore", () -> restore("good", 1));
    prepareRestore("good", 3);
    restore("good", 1);
    assertRestored();
  }

  @Test
  void aLostClusterIsNotReplacedEvenIfTheUserSuppliesAllKeysAndCertificates() throws Exception {
    lostCluster();
    assertEquals(Set.of("secrets/tm-identity"), kubernetes.objects.keySet());
    assertRefused("restore a backup", () -> prepare("--voters=3"));
    kubernetes.objects.remove("secrets/tm-identity");
    prepare("--voters=3");
    assertTrue(emptyVotersWouldForm());
  }

  /** Runs a hook once for each of its writes and each way in which that can fail. */
  private void failAtEachWrite(Executable before, Executable hook, Executable after)
      throws Throwable {
    for (int passing = 0; ; passing++) {
      for (boolean applied : List.of(false, true)) {
        before.execute();
        kubernetes.failAfter(passing, applied);
        try {
          hook.execute();
          assertTrue(passing >= 2, "the hook made only %d writes".formatted(passing));
          return;
        } catch (IOException e) {
          assertTrue(String.valueOf(e.getMessage()).contains("status 500"), e.toString());
        }
        after.execute();
      }
    }
  }

  /** A voter's container needs the peers, and forms a cluster unless it is given an id. */
  private boolean emptyVotersWouldForm() throws Exception {
    return ClusterConfigMap.find(release)
        .filter(record -> record.object().path("data").has(ClusterConfigMap.PEERS))
        .filter(record -> !record.hasCluster())
        .isPresent();
  }

  private void assertRestored() throws Exception {
    ClusterConfigMap record = ClusterConfigMap.read(release);
    assertTrue(record.hasCluster());
    assertEquals(release.peers(1, DOMAIN), record.get(ClusterConfigMap.PEERS));
    assertTrue(
        Files.readString(dataDir.resolve("identity"))
            .contains(record.get(ClusterConfigMap.CLUSTER_ID)));
  }

  private static void assertRefused(String part, Executable hook) {
    String message = String.valueOf(assertThrows(UnsafeStepException.class, hook).getMessage());
    assertTrue(message.contains(part), message);
  }

  private void emptyNamespace() throws IOException {
    kubernetes.objects.clear();
    dataDir = Files.createTempDirectory(directory, "volume").resolve("node");
  }

  private void runningCluster() throws Exception {
    emptyNamespace();
    prepare("--voters=3");
    ClusterConfigMap.read(release).with(ClusterConfigMap.CLUSTER_ID, LOST_CLUSTER).save();
    new ClusterIdCopy(release).update(LOST_CLUSTER);
  }

  private void lostCluster() throws Exception {
    runningCluster();
    kubernetes.objects.remove(RECORD);
  }

  private void prepareRestore(String backup, int voters) throws Exception {
    prepare(
        "--voters=" + voters,
        "--root-key",
        "--restore=" + backup,
        "--claim="
            + ApiJson.MAPPER.writeValueAsString(Map.of("metadata", Map.of("name", "data-tm-0"))));
  }

  private void prepare(String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of("--domain=" + DOMAIN, "--timeout=0"));
    words.addAll(List.of(options));
    parsed(new PrepareCommand(), words).prepare(release);
  }

  private void restore(String backup, long raiseBy) throws Exception {
    restoreWith(
        "--",
        directory.resolve(backup).toString(),
        "--old-cluster-stopped",
        "--raise-by=" + raiseBy);
  }

  private void restoreWith(String... options) throws Exception {
    Path key = PrivateFiles.recreate(directory.resolve("root.key"));
    Files.writeString(
        key, new Release.Secret(kubernetes.objects.get("secrets/tm-root-key")).get("root.key"));
    Instant now = Instant.now();
    List<String> words =
        new ArrayList<>(
            List.of("--data-dir=" + dataDir, "--root-key-file=" + key, "--not-after=" + now));
    words.addAll(List.of(options));
    parsed(new RestoreCommand(), words).restore(release, now);
  }

  private Path copyOfGoldenArchive() throws IOException {
    Path golden = Path.of("src/test/resources/golden-archive");
    Path copy = directory.resolve("archive");
    try (Stream<Path> paths = Files.walk(golden)) {
      for (Path path : paths.toList()) {
        Files.copy(path, copy.resolve(golden.relativize(path)));
      }
    }
    return copy;
  }

  private <T> T parsed(T command, List<String> options) {
    List<String> words = new ArrayList<>(List.of("--name=tm"));
    words.addAll(options);
    log = new StringWriter();
    new CommandLine(command)
        .setOut(new PrintWriter(log))
        .setErr(new PrintWriter(log))
        .parseArgs(words.toArray(String[]::new));
    return command;
  }

  private static void writeBackup(Path file) {
    ApiKeyText key =
        ApiKeyText.of(new AccessKeyId("o".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]);
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> ReplicatedState.begin(tables, LOST_CLUSTER));
      store.writeOnly(tables ->
          ReplicatedState.changeMembers(
              tables, new LogPosition(1, 0), Membership.ofVoters(Set.of(NODE))));
      apply(
          store,
          1,
          new IncarnationCommand.RegisterIncarnation(
              "process", ClusterSecret.of(new byte[ClusterSecret.BYTES]), FeatureLevel.LATEST));
      apply(store, 2, new AccessCommand.BootstrapAccess(key.id(), key.hash()));
      store.read(view -> SnapshotFile.write(view, file));
    }
  }

  private static void apply(MemoryStore store, int index, Command command) {
    IncarnationNumber number = index == 1 ? IncarnationNumber.NONE : new IncarnationNumber(1);
    Envelope envelope =
        new Envelope(
            NODE, number, System.currentTimeMillis(), index, TenantId.DEFAULT, "", "", 1, command);
    store.writeOnly(tables ->
        ReplicatedState.apply(tables, new LogPosition(1, index), new Entry(List.of(envelope))));
  }
}
