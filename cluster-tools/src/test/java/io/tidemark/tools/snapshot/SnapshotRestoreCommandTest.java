package io.tidemark.tools.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.recovery.restore.ExactRestorePlan;
import io.tidemark.node.recovery.restore.RestoredDirectory;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.MemoryStore;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.Modes;
import io.tidemark.tools.ShellLine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How a restore treats API keys, single namespaces and files from the archive. */
final class SnapshotRestoreCommandTest {

  private static final NodeName NODE = new NodeName("n1");
  private static final ApiKeyText OLD_KEY =
      ApiKeyText.of(new AccessKeyId("o".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]);

  @TempDir Path home;

  /** Returns the backup of a cluster that has either a root key or no keys at all. */
  private Path backup(boolean closed) {
    return backup(closed, FeatureLevel.LATEST);
  }

  private Path backup(boolean closed, int level) {
    Path file = home.resolve("backup-" + closed);
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(
          tables -> ReplicatedState.begin(tables, "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab"));
      store.writeOnly(tables ->
          ReplicatedState.changeMembers(
              tables, new LogPosition(1, 0), Membership.ofVoters(Set.of(NODE))));
      apply(
          store,
          1,
          new IncarnationCommand.RegisterIncarnation(
              "process", ClusterSecret.of(new byte[ClusterSecret.BYTES]), level));
      if (closed) {
        apply(store, 2, new AccessCommand.BootstrapAccess(OLD_KEY.id(), OLD_KEY.hash()));
      }
      int index = closed ? 3 : 2;
      SequenceRule gapless = SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS);
      for (Map.Entry<String, SequenceRule> rule :
          List.of(
              Map.entry("invoices", gapless.withTemplate("INV-{seq:1}", Reset.NONE, "UTC")),
              Map.entry("credits", gapless.withTemplate("CR-{seq:4}", Reset.NONE, "UTC")),
              Map.entry("orders", SequenceRule.DEFAULT))) {
        apply(
            store,
            index++,
            new NamespaceCommand.PutNamespace(
                new NamespaceName(rule.getKey()),
                NamespaceRule.of(rule.getValue()),
                Precondition.none(),
                false,
                false));
      }
      store.read(view -> SnapshotFile.write(view, file));
    }
    return file;
  }

  private static void apply(MemoryStore store, int index, Command command) {
    apply(store, index, TenantId.DEFAULT, command);
  }

  private static void apply(MemoryStore store, int index, TenantId tenant, Command command) {
    IncarnationNumber number = index == 1 ? IncarnationNumber.NONE : new IncarnationNumber(1);
    Envelope envelope =
        new Envelope(NODE, number, System.currentTimeMillis(), index, tenant, "", "", 1, command);
    store.writeOnly(tables ->
        ReplicatedState.apply(tables, new LogPosition(1, index), new Entry(List.of(envelope))));
  }

  private CommandRun restore(Path backup, String... more) {
    List<String> line =
        new ArrayList<>(
            List.of(
                "snapshot",
                "restore",
                backup.toString(),
                "--data-dir",
                home.resolve("n1").toString(),
                "--name",
                "n1",
                "--peers",
                "n1=127.0.0.1:7400,n2=127.0.0.1:7401",
                "--raise-by",
                "5",
                "--old-cluster-stopped",
                "-o",
                "json"));
    line.addAll(List.of(more));
    return CommandRun.run(line.toArray(String[]::new));
  }

  private Path backupOfEncryptedCluster() {
    Path file = backup(false);
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(file, store);
      store.writeOnly(tables ->
          EncryptionRules.adopt(tables, DataKey.generate(MasterKey.generate()).wrapped()));
      store.read(view -> SnapshotFile.write(view, file));
    }
    return file;
  }

  private Optional<String> masterKeyOfRestoredNode() throws IOException {
    return SnapshotFile.claimedKey(home.resolve("n1/replica/snapshots/snapshot.0_0"))
        .map(WrappedKey::masterKeyId);
  }

  @Test
  void aRestoreSaysThatAnOpenBackupStaysOpen() {
    CommandRun run = restore(backup(false));
    assertTrue(run.out().contains("\"access\":\"off\""), run::toString);
  }

  @Test
  void aRestoreSaysThatTheRootKeyFileClosesAnOpenBackup() throws IOException {
    Path key = Files.writeString(home.resolve("root.key"), OLD_KEY.reveal());
    Path config = Files.writeString(home.resolve("node.yaml"), "root_key_file: " + key);
    CommandRun run = restore(backup(false), "--config", config.toString());
    assertTrue(run.out().contains("\"access\":\"enforce\""), run::toString);
  }

  @Test
  void theFilesOfOthersStayAsTheyAre() throws IOException {
    Path data = home.resolve("n1");
    Path cache = Files.createDirectories(data.resolve(".aws/cli/cache"));
    Path lost = Files.createDirectory(data.resolve("lost+found"));
    Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxr-xr-x");
    Files.setPosixFilePermissions(cache, open);
    Files.setPosixFilePermissions(lost, Set.of());

    CommandRun run = restore(backup(false));

    assertEquals(0, run.exit(), run::toString);
    assertEquals(open, Files.getPosixFilePermissions(cache));
    assertEquals(Set.of(), Files.getPosixFilePermissions(lost));
  }

  @Test
  void theRefusalNamesOnlyTheNodesFilesAndChangesNothing() throws IOException {
    Path data = home.resolve("n1");
    for (String name : List.of("lost+found", "other-cluster", "removing")) {
      Files.createDirectories(data.resolve(name));
    }
    List<Path> before = DurableFiles.list(data);

    CommandRun run = restore(backup(false));

    assertEquals(6, run.exit(), run::toString);
    assertTrue(run.err().contains(": other-cluster, removing; stop"), run::toString);
    assertEquals(before, DurableFiles.list(data));
  }

  @Test
  void aFailedRestoreDeletesOnlyWhatItWroteAndCanBeRepeated() throws IOException {
    Path data = home.resolve("n1");
    Path lost = Files.createDirectories(data.resolve("lost+found"));
    Path recovered = Files.createFile(lost.resolve("#12"));
    Path backup = backup(false);
    ExactRestorePlan ofAnotherFile =
        new ExactRestorePlan(
            SnapshotFile.inspect(backup(true)),
            new TreeMap<>(Map.of(NODE, new HostPort("127.0.0.1", 7400))));

    assertThrows(
        IOException.class,
        () -> RestoredDirectory.write(SnapshotSource.of(backup), ofAnotherFile, data, NODE, null));

    assertEquals(
        List.of(data.resolve("lock"), lost, data.resolve("replica")), DurableFiles.list(data));
    assertThrows(StartRefusedException.class, () -> DataDirectory.open(data, NODE).close());
    assertTrue(Files.exists(recovered));
    CommandRun again = restore(backup);
    assertEquals(0, again.exit(), again::toString);
  }

  @Test
  void anEncryptedClusterIsRestoredInClearOnlyOnRequest() throws IOException {
    Path backup = backupOfEncryptedCluster();
    CommandRun refused = restore(backup);
    assertEquals(77, refused.exit(), refused::toString);
    assertFalse(Files.exists(home.resolve("n1")));

    CommandRun clear = restore(backup, "--plaintext");
    assertTrue(clear.out().contains(backup + " --plaintext --data-dir"), clear::toString);
    assertEquals(Optional.empty(), masterKeyOfRestoredNode());
  }

  @Test
  void theFirstMasterKeyEncryptsTheRestoredDirectory() throws IOException {
    MasterKey first = MasterKey.generate();
    Path keys =
        Files.write(home.resolve("keys"), List.of(first.reveal(), MasterKey.generate().reveal()));

    CommandRun run = restore(backupOfEncryptedCluster(), "--encryption-key-command", "cat " + keys);
    assertTrue(run.out().contains(" --encryption-key-command COMMAND "), run::toString);
    assertEquals(Optional.of(first.id()), masterKeyOfRestoredNode());
  }

  private static JsonNode json(CommandRun run) throws IOException {
    assertEquals(0, run.exit(), run.err());
    return new JsonMapper().readTree(run.out());
  }

  /** Returns the initial state of a restored node. */
  private MemoryStore stateOf(String node) throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve(node))) {
      Path snapshot =
          files
              .filter(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      MemoryStore store = new MemoryStore();
      SnapshotFile.load(snapshot, store);
      return store;
    }
  }

  @Test
  void allKeysAreRevokedAndEveryNodeGetsTheSameNewRootKey() throws Exception {
    JsonNode first = json(restore(backup(true)));
    ApiKeyText root = ApiKeyText.parse(first.path("root_key").asString()).orElseThrow();

    String printed = first.path("commands").path("n2").asString();
    assertFalse(printed.contains(root.reveal()), "the others need the hash only: " + printed);
    List<String> words = new ArrayList<>(ShellLine.words(printed));
    words.replaceAll(word -> word.equals("DIR") ? home.resolve("n2").toString() : word);
    words.addAll(List.of("-o", "json"));
    JsonNode second = json(CommandRun.run(words.subList(1, words.size()).toArray(String[]::new)));
    assertEquals(first.path("cluster_id"), second.path("cluster_id"));
    assertEquals(first.path("sha256"), second.path("sha256"));
    assertTrue(second.path("root_key").isMissingNode(), "it is shown once: " + second);
    Modes.assertPrivate(home.resolve("n2"));

    try (MemoryStore state = stateOf("n2")) {
      AccessRecord access = state.read(AccessRecord::of);
      assertEquals(AccessMode.ENFORCE, access.mode());
      assertEquals(List.of(root.id()), access.roots());
      ApiKeyRecord stored = state.read(view -> view.table(ApiKeyRecord.TABLE).get(root.id()));
      assertTrue(stored.accepts(root.hash(), System.currentTimeMillis()));
      assertEquals(1L, state.<Long>read(view -> view.table(ApiKeyRecord.TABLE).rows()));
    }
  }

  @Test
  void aClusterWithoutKeysIsRestoredWithAccessControlOff() throws Exception {
    JsonNode first = json(restore(backup(false)));
    assertTrue(first.path("root_key").isMissingNode(), first.toString());
    assertFalse(first.path("commands").toString().contains("--root-key-hash"), first.toString());
    try (MemoryStore state = stateOf("n1")) {
      assertEquals(AccessRecord.OPEN, state.read(AccessRecord::of));
    }
  }

  @Test
  void aRootKeyThatDoesNotFitTheRunIsRefused() {
    String hash = OLD_KEY.id() + ":" + OLD_KEY.hash().hex();
    refused(restore(backup(false), "--root-key-hash", hash), "leave it out");
    refused(restore(backup(true), "--root-key-hash", "x:y"), "--root-key-hash");
    refused(
        restore(backup(true), "--restored-at", java.time.Instant.now().toString()),
        "give both or neither");
    assertFalse(Files.exists(home.resolve("n1")));
  }

  private static void refused(CommandRun run, String reason) {
    assertEquals(2, run.exit(), run.out());
    assertTrue(run.err().contains(reason), run.err());
  }

  @Test
  void anEncryptedBackupIsRestoredWithItsKey() throws Exception {
    Path plain = backup(false);
    Path key = Files.writeString(home.resolve("backup.key"), "0f".repeat(32));
    Path backup = home.resolve("encrypted");
    try (OutputStream out =
        EncryptedBackup.to(BackupKey.read(key)).over(backup, Files.newOutputStream(backup))) {
      Files.copy(plain, out);
    }
    assertEquals(1, restore(backup).exit());

    JsonNode restored = json(restore(backup, "--decrypt-with", key.toString()));
    String printed = restored.path("commands").path("n2").asString();
    assertTrue(printed.contains("--decrypt-with " + key), printed);
    try (MemoryStore state = stateOf("n1")) {
      assertEquals(
          restored.path("cluster_id").asString(), state.read(view -> view.cluster().clusterId()));
    }
  }

  @Test
  void everythingIsHeldByDefault() throws Exception {
    JsonNode restored = json(restore(backup(false, 12)));

    assertEquals("[\"credits\",\"invoices\"]", restored.path("held").toString());
    assertTrue(restored.path("refs_held").asBoolean());
    assertEquals(0, restored.path("warnings").size(), restored::toString);
    try (MemoryStore state = stateOf("n1")) {
      assertTrue(state.read(RefHold::of).isInForce());
      assertEquals(FeatureLevel.DEFAULT_HOLDS, state.read(View::cluster).featureLevel());
    }
  }

  @Test
  void everyGaplessSequenceThatIsRaisedGetsAWarning() throws Exception {
    CommandRun run = restore(backup(false), "--no-hold", "*/*");
    assertEquals(2, json(run).path("warnings").size(), run.err());
    assertFalse(json(run).path("refs_held").asBoolean());
    assertTrue(run.err().contains("credits gets a permanent gap of 5 values"), run.err());
    assertTrue(run.err().contains("--hold invoices"), run.err());
  }

  @Test
  void aBoundThatUsesUpASequenceNeedsConsentForEach() throws Exception {
    Path backup = backup(false);
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(backup, store);
      NamespaceName name = new NamespaceName("webshop");
      NamespaceRule rule =
          NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("W{seq:1}", Reset.NONE, "UTC"));
      apply(
          store,
          10,
          new NamespaceCommand.PutNamespace(name, rule, Precondition.none(), false, false));
      apply(
          store,
          11,
          new LineCommand.RaiseHighWaterMark(name, PeriodLabel.NONE, 5, TimeWindow.EMPTY));
      store.read(view -> SnapshotFile.write(view, backup));
    }
    String options = "--no-hold=invoices --raise-namespace=invoices=9 --allow-exhaustion=inv*";

    refused(restore(backup), "nothing was restored: webshop.");
    refused(restore(backup, options.split(" ")), "nothing was restored: webshop.");
    refused(restore(backup, options.replace("inv*", "w*").split(" ")), "restored: invoices.");
    assertFalse(Files.exists(home.resolve("n1")));

    JsonNode restored = json(restore(backup, (options + " --allow-exhaustion=w*").split(" ")));
    assertEquals("[\"invoices\",\"webshop\"]", restored.path("used_up").toString());
  }

  @Test
  void everyNodeGetsTheSameHoldsAndBounds() throws Exception {
    Path backup = backup(false);
    CommandRun run =
        restore(
            backup,
            "--no-hold",
            "*",
            "--hold",
            "inv*",
            "--hold",
            "orders",
            "--hold",
            "acme/*",
            "--raise-namespace",
            "credits=7",
            "--raise-namespace",
            "c*=900");
    JsonNode first = json(run);
    assertEquals("[\"invoices\"]", first.path("held").toString());
    assertEquals("{\"credits\":\"900\"}", first.path("raised_namespaces").toString());
    assertEquals(3, first.path("warnings").size(), run.err());
    assertTrue(run.err().contains("--hold orders has no effect"), run.err());
    assertTrue(run.err().contains("--hold acme/* matches no namespace"), run.err());

    List<String> words =
        new ArrayList<>(ShellLine.words(first.path("commands").path("n2").asString()));
    words.replaceAll(word -> word.equals("DIR") ? home.resolve("n2").toString() : word);
    words.addAll(List.of("-o", "json"));
    JsonNode second = json(CommandRun.run(words.subList(1, words.size()).toArray(String[]::new)));
    assertEquals(first.path("sha256"), second.path("sha256"));

    // A node that lacks a hold must not be able to join the others.
    words.replaceAll(word ->
        word.equals("inv*")
            ? "orders"
            : word.replace(home.resolve("n2").toString(), home.resolve("other").toString()));
    JsonNode other = json(CommandRun.run(words.subList(1, words.size()).toArray(String[]::new)));
    assertNotEquals(first.path("cluster_id"), other.path("cluster_id"));
  }

  @Test
  void deletedSequencesAreNamedUnlessTheirTenantIsBeingPurged() throws Exception {
    Path backup = backup(false);
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(backup, store);
      addDeletedTenant(store, 10, "gone", false);
      addDeletedTenant(store, 12, "held", false);
      addDeletedTenant(store, 14, "purged", true);
      store.read(view -> SnapshotFile.write(view, backup));
    }

    CommandRun run = restore(backup, "--no-hold", "*/*", "--hold", "held/invoices");

    assertEquals("[\"held/invoices\"]", json(run).path("held").toString());
    assertEquals("[\"held/invoices\"]", json(run).path("deleted").toString());
    assertTrue(run.err().contains("gone/invoices (deleted) gets a permanent gap"), run.err());
    assertFalse(run.err().contains("matches no"), run.err());
    assertFalse(run.err().contains("purged"), run.err());
  }

  /** Adds a deleted tenant with the tombstone of a gapless sequence. That takes two log entries. */
  private static void addDeletedTenant(MemoryStore store, int index, String name, boolean purged) {
    TenantId tenant = new TenantId(name);
    TenantRecord record = new TenantRecord(tenant, TenantLimits.NONE, 0, 0, 0, 0);
    NamespaceName invoices = new NamespaceName("invoices");
    NamespaceRule rule = NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS));
    store.writeOnly(tables -> tables.table(TenantRecord.TABLE).put(tenant, record));
    apply(
        store,
        index,
        tenant,
        new NamespaceCommand.PutNamespace(invoices, rule, Precondition.none(), false, false));
    apply(
        store,
        index + 1,
        tenant,
        new NamespaceCommand.DeleteNamespace(invoices, Precondition.none()));
    store.writeOnly(tables -> {
      tables.table(TenantRecord.TABLE).delete(tenant);
      tables.table(DeletedTenant.TABLE).put(tenant, new DeletedTenant(record, 0, purged, 0));
    });
  }

  @Test
  void everyNodeGetsTheSameBoundOnEarly() throws Exception {
    JsonNode first = json(restore(backup(false), "--early-at-most", "10"));
    assertEquals(Duration.ofDays(10), assumedEarly(first));

    List<String> words =
        new ArrayList<>(ShellLine.words(first.path("commands").path("n2").asString()));
    words.replaceAll(word -> word.equals("DIR") ? home.resolve("n2").toString() : word);
    words.addAll(List.of("-o", "json"));
    JsonNode second = json(CommandRun.run(words.subList(1, words.size()).toArray(String[]::new)));
    assertEquals(first.path("sha256"), second.path("sha256"));

    words.set(words.indexOf("--data-dir") + 1, home.resolve("other").toString());
    words.set(words.indexOf("--early-at-most") + 1, "0");
    JsonNode other = json(CommandRun.run(words.subList(1, words.size()).toArray(String[]::new)));
    assertNotEquals(first.path("cluster_id"), other.path("cluster_id"));
  }

  @Test
  void theBoundOnEarlyIsTheLongestAllowedByDefault() throws Exception {
    Path backup = backup(false);
    assertEquals(2, restore(backup, "--early-at-most", "401").exit());
    assertEquals(2, restore(backup, "--early-at-most", "-1").exit());
    assertEquals(Duration.ofDays(400), assumedEarly(json(restore(backup))));
  }

  @Test
  void aBackupFromBeforeEarlyHasTheSameDefaultBecauseItsClusterMayHaveBeenUpgraded()
      throws Exception {
    Path backup = backup(false, 5);
    assertEquals(Duration.ofDays(400), assumedEarly(json(restore(backup))));
  }

  @Test
  void theOutputNamesTheSequencesWhoseRuleCouldStillChange() throws Exception {
    assertEquals(
        "[\"credits\",\"invoices\",\"orders\"]",
        json(restore(backup(false))).path("unused").toString());
  }

  private static Duration assumedEarly(JsonNode restored) {
    return Duration.between(
        Instant.parse(restored.path("periods_from").asString()),
        Instant.parse(restored.path("new_namespace_periods_from").asString()));
  }

  /** Returns a backup of a cluster with a root key that archives in sync, after a last change. */
  private Path archived(Consumer<Tables> change) {
    Path file = backup(true);
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(file, store);
      apply(store, 10, new ArchiveCommand.Enable("archive"));
      apply(store, 11, new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
      store.writeOnly(change);
      store.read(view -> SnapshotFile.write(view, file));
    }
    return file;
  }

  private CommandRun restoreWithoutBounds(Path file, String node, String more) {
    String line =
        "snapshot restore %s --data-dir %s --name %s --peers n1=127.0.0.1:7400,n2=127.0.0.1:7401 %s"
            .formatted(file, home.resolve(node), node, more);
    return CommandRun.run(ShellLine.words(line).toArray(String[]::new));
  }

  @Test
  void anExactFileNeedsNoOptionsAndGivesEveryNodeTheSameState() throws IOException {
    Path file = archived(tables -> ArchiveRules.markRestored(tables, 9, true));
    assertTrue(
        CommandRun.run("snapshot", "status", file.toString()).out().contains("EXACT      yes"));

    JsonNode first = json(restoreWithoutBounds(file, "n1", "-o json"));
    CommandRun second = restoreWithoutBounds(file, "n2", "--old-cluster-stopped");

    assertTrue(first.path("exact").asBoolean());
    assertTrue(first.path("commands").path("n2").asString().endsWith("n2=127.0.0.1:7401"));
    assertTrue(second.out().contains(first.required("sha256").asString()), second::toString);
    assertTrue(second.out().contains("sync mode, after the fence at segment 9"), second::toString);
    try (MemoryStore state = stateOf("n2")) {
      assertEquals(List.of(OLD_KEY.id()), state.read(AccessRecord::of).roots());
    }
  }

  @Test
  void anExactFileOfAnEncryptedClusterNeedsOnlyTheKey() throws IOException {
    MasterKey master = MasterKey.generate();
    Path file =
        archived(tables -> {
          EncryptionRules.adopt(tables, DataKey.generate(master).wrapped());
          ArchiveRules.markRestored(tables, 9, true);
        });
    assertEquals(77, restoreWithoutBounds(file, "n1", "").exit());

    Path keys = Files.writeString(home.resolve("keys"), master.reveal());
    String options = "-o json --encryption-key-command 'cat %s'".formatted(keys);
    assertEquals(
        json(restoreWithoutBounds(file, "n1", options)).required("sha256"),
        json(restoreWithoutBounds(file, "n2", options)).required("sha256"));
    assertEquals(Optional.of(master.id()), masterKeyOfRestoredNode());
  }

  @Test
  void anExactFileRefusesBoundsByName() {
    Path file = archived(tables -> ArchiveRules.markRestored(tables, 9, true));
    Map.of(
            "--raise-by",
            "0",
            "--hold",
            "invoices",
            "--clock-error-at-most",
            "60",
            "--root-key-hash",
            "x:y")
        .forEach((option, value) ->
            refused(restoreWithoutBounds(file, "n1", option + " " + value), "leave out " + option));
    assertFalse(Files.exists(home.resolve("n1")));
  }

  @Test
  void anInexactFileNeedsBoundsAndContinuesTheArchive() throws IOException {
    Path file = archived(tables -> ArchiveRules.markRestored(tables, 9, false));
    refused(restoreWithoutBounds(file, "n1", ""), "--reserved-at-most");
    refused(restoreWithoutBounds(file, "n1", "--raise-by 5"), "--old-cluster-stopped");

    JsonNode restored = json(restore(file));
    assertEquals(9, restored.path("archive_fence").asLong());
    assertTrue(restored.has("root_key"));
  }

  @Test
  void aPlainBackupOfAClusterInSyncIsNotExact() {
    Path file = archived(_ -> {});
    refused(restoreWithoutBounds(file, "n1", ""), "--reserved-at-most");

    CommandRun run = restoreWithoutBounds(file, "n1", "--raise-by 5 --old-cluster-stopped");
    assertTrue(run.out().contains("does not archive"), run::toString);
  }

  @Test
  void aMalformedPatternIsAUsageError() {
    Path backup = backup(false);
    assertEquals(2, restore(backup, "--hold", "*voices").exit());
    assertEquals(2, restore(backup, "--raise-namespace", "invoices").exit());
    assertEquals(2, restore(backup, "--raise-namespace", "invoices=-1").exit());
    assertFalse(Files.exists(home.resolve("n1")));
  }
}
