package io.tidemark.tools.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.MemoryStore;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Saves from the data directory of a stopped node. */
final class OfflineSaveTest {
  private static final List<String> THREE = List.of("n1", "n2", "n3");

  @TempDir private Path directory;
  private StoppedNode node;
  private Path backup;

  @BeforeEach
  void createSoleVoter() throws Exception {
    node = new StoppedNode(directory.resolve("n1"), null);
    backup = directory.resolve("backup");
  }

  @Test
  void anIsolatedLeadersDocumentIsListedButNotRestored() throws IOException {
    node.configure(List.of(), THREE);
    node.recordCommit("n1", node.bind("order-1"));
    // The majority has committed another entry at this index, which gives 2 to another order.
    node.recordCommit("n2", node.bind("order-2"));

    JsonNode saved = saved();

    assertEquals(List.of("order-2"), saved.findValuesAsString("ref"));
    assertEquals(List.of("2"), saved.findValuesAsString("id"));
    assertEquals(List.of("order-1"), refs(restored()));
    assertTrue(save().out().matches("(?s).*default +invoices +2 +order-2 +-\n"));
  }

  @Test
  void aCommitIndexConfirmsNothingThatANewLeaderMayHaveReplacedInMemory() throws IOException {
    node.configure(List.of(), THREE);
    node.recordApplied(node.bind("order-1"));
    LogPosition replaced = node.bind("order-2");
    node.recordTerm(2);
    node.recordCommit("n1", replaced);
    assertEquals(List.of("order-2"), saved().findValuesAsString("ref"));

    node.recordApplied(new LogPosition(2, replaced.index()));
    assertEquals(List.of("order-1", "order-2"), saved().findValuesAsString("ref"));
  }

  @Test
  void aVoterIsAloneOnlyAfterTheJointConfiguration() throws IOException {
    node.recordCommit("n1", node.configure(List.of(), THREE));
    node.configure(THREE, List.of("n1"));
    node.bind("order-1");
    assertEquals(List.of("order-1"), saved().findValuesAsString("ref"));

    node.configure(List.of(), List.of("n1"));
    node.bind("order-2");
    node.configure(List.of("n1"), THREE);
    node.bind("order-3");
    assertEquals(List.of("order-3"), saved().findValuesAsString("ref"));
  }

  @Test
  void listsTheNumbersOfTransactionsAndKeysButNoRetries() throws IOException {
    node.bind("order-1");
    node.configure(List.of(), THREE);
    node.bind("order-1");
    RequestHash hash = RequestHash.of(List.of("key"));
    node.append(new IdempotentCommand.Execute(hash, hash, StoppedNode.ONE_INVOICE));
    var place = new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    var wanted = new TransactionCommand.Wanted(StoppedNode.INVOICES, 2, true, place);
    node.append(new TransactionCommand.Reserve("tx", List.of(wanted), "", 600_000, List.of()));

    JsonNode saved = saved();

    assertEquals(List.of("2", "3", "4"), saved.findValuesAsString("id"));
    assertEquals("tx", saved.at("/unconfirmed/2/transaction").asString());
  }

  @Test
  void ignoresATornTailButNoOtherDamage() throws IOException {
    LogPosition first = node.bind("order-1");
    int secondOffset = (int) Files.size(node.log);
    node.bind("order-2");
    LogPosition last = node.bind("order-3");
    Files.write(node.log, new byte[] {90, 1, 2, 0, 0}, StandardOpenOption.APPEND);
    assertSaved(last, 0);

    byte[] bytes = Files.readAllBytes(node.log);
    bytes[secondOffset + 10] ^= 1;
    Files.write(node.log, bytes);
    assertSavedOnlyUntilDamage(first);
  }

  @Test
  void stopsBeforeAFailedEntryUnlessItWasSkipped() throws IOException {
    LogPosition first = node.bind("order-1");
    LogPosition failed = node.bind("order-2");
    LogPosition last = node.bind("order-3");
    SkippedEntries skips = SkippedEntries.open(node.replica.root());
    skips.fail(failed);
    skips.offer(failed);
    assertSavedOnlyUntilDamage(first);

    skips.skip(failed);
    assertSaved(last, 0);
    assertEquals(List.of("order-1", "order-3"), refs(restored()));
  }

  @Test
  void continuesASnapshotEvenIfAnInstallationHasMovedItAway() throws IOException {
    LogPosition first = node.bind("order-1");
    assertSaved(first, 0);
    Files.move(backup, node.replica.snapshots().resolve(SnapshotStorage.nameOf(first)));
    LogPosition last = node.bind("order-2");
    node.recordCommit("n1", last);
    assertSaved(last, 0);

    Files.move(node.replica.snapshots(), node.replica.root().resolve("snapshots.tmp1"));
    Files.delete(node.log);
    assertSavedOnlyUntilDamage(first);
  }

  @Test
  void aFencedClusterIsRestoredWithoutItsArchive() throws IOException {
    node.append(new ArchiveCommand.Enable("archive"));
    node.append(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
    node.bind("order-1");
    LogPosition halt = node.append(new ArchiveCommand.Halt(1, new ArchiveConflict(true, 7)));
    Files.writeString(node.replica.conflictMarker(), "fenced");

    assertSaved(halt, 1);

    assertFalse(SnapshotFile.inspect(backup).isExact());
    MemoryStore state = restored();
    assertEquals(List.of("order-1"), refs(state));
    assertEquals(Optional.empty(), state.read(view -> Optional.ofNullable(ArchiveRecord.of(view))));
  }

  @Test
  void anEncryptedNodeNeedsItsKeyWhichEncryptsTheBackup() throws Exception {
    MasterKey master = MasterKey.generate();
    String keys =
        "--encryption-key-file=" + Files.writeString(directory.resolve("key"), master.reveal());
    node = new StoppedNode(directory.resolve("encrypted"), master);
    node.bind("order-1");
    assertRefused(77, master.id());

    assertEquals(0, save(keys).exit());
    assertEquals(Optional.of(master.id()), EncryptedBackup.claimedMasterKey(backup));
    assertEquals(0, save(keys, "--plaintext").exit());
    assertTrue(SnapshotFile.inspect(backup).ofEncryptedCluster());
  }

  @Test
  void refusesWhatItCannotSave() throws Exception {
    try (DataDirectory _ = node.open()) {
      assertRefused(6, "is in use");
    }
    assertEquals(2, save("--endpoints=http://127.0.0.1:1").exit());
    Files.delete(node.log);
    assertRefused(1, "no snapshot");
    Files.writeString(node.replica.snapshots().resolve("snapshot.1_2"), "damaged");
    assertRefused(1, "snapshot.1_2");
    Files.writeString(node.replica.root().resolve("diverged"), "its history differs");
    assertRefused(1, "its history differs");
    backup = node.root.resolve("backup");
    assertRefused(1, "inside the data directory");
    Files.delete(node.root.resolve("identity"));
    assertRefused(1, "no identity file");
  }

  private void assertSavedOnlyUntilDamage(LogPosition position) throws IOException {
    Files.deleteIfExists(backup);
    assertRefused(1, "--until-damage to save this one up to entry " + position.index());
    assertSaved(position, 1, "--until-damage");
  }

  private void assertSaved(LogPosition position, int warnings, String... options)
      throws IOException {
    JsonNode saved = saved(options);
    assertEquals(position.index(), saved.path("index").asLong(), saved::toString);
    assertEquals(warnings, saved.path("warnings").size(), saved::toString);
  }

  private void assertRefused(int exit, String message) throws IOException {
    CommandRun run = save();
    assertEquals(exit, run.exit(), run.err());
    assertTrue(run.err().contains(message), run.err());
    assertFalse(Files.exists(backup));
  }

  private JsonNode saved(String... options) throws IOException {
    CommandRun run =
        save(Stream.concat(Stream.of("-o", "json"), Stream.of(options)).toArray(String[]::new));
    assertEquals(0, run.exit(), run.err());
    return new JsonMapper().readTree(run.out());
  }

  /** Also checks that the command changes and leaves behind nothing but the backup. */
  private CommandRun save(String... options) throws IOException {
    List<String> before = otherFiles();
    Stream<String> command =
        Stream.of("snapshot", "save", backup.toString(), "--force", "--data-dir=" + node.root);
    CommandRun run =
        CommandRun.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    assertEquals(before, otherFiles());
    return run;
  }

  private List<String> otherFiles() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .skip(1)
          .filter(file -> !file.equals(backup))
          .map(file -> file + " " + file.toFile().lastModified())
          .sorted()
          .toList();
    }
  }

  private MemoryStore restored() throws IOException {
    Path root = directory.resolve("restored");
    CommandRun run =
        CommandRun.run(
            "snapshot",
            "restore",
            backup.toString(),
            "--data-dir=" + root,
            "--name=n1",
            "--peers=n1=127.0.0.1:7400",
            "--raise-by=1000",
            "--old-cluster-stopped");
    assertEquals(0, run.exit(), run.err());
    MemoryStore state = new MemoryStore();
    SnapshotFile.load(
        Objects.requireNonNull(
            SnapshotStorage.newestIn(new ReplicaDirectory(DataDirectory.replicaIn(root)))),
        state);
    return state;
  }

  private static List<String> refs(MemoryStore state) {
    return state.read(view -> {
      List<String> refs = new ArrayList<>();
      view.table(RefRecord.TABLE).scanAll((_, record) -> refs.add(record.ref()));
      return refs.stream().sorted().toList();
    });
  }
}
