package io.tidemark.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.Sha256;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.store.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of a snapshot with a checkpoint, and restores from either. */
class BackupTest {

  private static final String CLUSTER = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final NodeName NODE = new NodeName("n1");
  private static final long NOW_MILLIS = 1_800_000_000_000L;
  private static final int DOCUMENTS = 1_500;
  private static final Restoration RESTORATION =
      new Restoration(
          "restored",
          500,
          65_536,
          new Cutoff(NOW_MILLIS + 60_000, 1_000),
          null,
          NamespaceBounds.NONE);

  private static final StoreFactory STORES = StoreFactory.hybrid(1 << 28);

  private static final MasterKey MASTER = MasterKey.generate();
  private static final MasterKey NEXT_MASTER = MasterKey.generate();
  private static final MasterKeys KEYS = () -> List.of(NEXT_MASTER, MASTER);

  @TempDir Path home;

  private final RecordingFaults faults = new RecordingFaults();
  private final FaultLatch latch = new FaultLatch(faults);
  private ReplicaDirectory directory;
  private Path work;
  private RaftStorage storage;
  private Replica replica;
  private long index;
  private @Nullable DataKey entryKey;

  @BeforeEach
  void start() throws Exception {
    directory = new ReplicaDirectory(home.resolve("replica"));
    work = Files.createDirectory(home.resolve("work"));
    storage =
        RaftStorage.newBuilder()
            .setDirectory(home.resolve("raft").toFile())
            .setOption(RaftStorage.StartupOption.FORMAT)
            .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
            .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
            .build();
    storage.initialize();
    LogPosition first = new LogPosition(0, 0);
    Files.createDirectories(directory.snapshots());
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> {
        ReplicatedState.begin(tables, CLUSTER);
        ReplicatedState.changeMembers(tables, first, Membership.ofVoters(Set.of(NODE)));
      });
      Path file = directory.snapshots().resolve(SnapshotStorage.nameOf(first));
      store.read(view -> SnapshotFile.write(view, file));
    }
    DurabilityMarkerFile.open(directory.durabilityMarker())
        .begin(DurabilityMarker.empty(CLUSTER).withSnapshot(first));
    RecordingListener listener = new RecordingListener();
    SnapshotBounds never = new SnapshotBounds(1_000_000, Long.MAX_VALUE, 0, 0);
    replica = new Replica(directory, STORES, KEYS, never, latch, listener, listener);
    replica.start(CLUSTER, new RaftFiles(storage, _ -> {}));
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    storage.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.CHECKPOINTS - 1, FeatureLevel.CHECKPOINTS})
  void aBackupEqualsTheLogicalSnapshotOfTheSameState(int level) throws IOException {
    fill(level);

    assertArrayEquals(Files.readAllBytes(logicalSnapshot()), backup());
    assertEquals(
        level == FeatureLevel.CHECKPOINTS, SnapshotFile.claimedManifest(snapshot()).isPresent());
    assertEquals(List.of(), DurableFiles.list(work));
  }

  @Test
  void anEncryptedSnapshotExportsTheSameBytesAsAClearStore() throws IOException {
    entryKey = DataKey.generate(MASTER);
    fill(FeatureLevel.CHECKPOINTS);
    byte[] exported = backup();

    assertEquals(Optional.of(entryKey.wrapped()), SnapshotFile.claimedKey(snapshot()));
    assertEquals(List.of(), DurableFiles.list(work));
    Path clear = home.resolve("clear");
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(SnapshotSource.of(snapshot()).withKeys(KEYS), store);
      assertEquals(replica.read(BackupTest::historyRows), store.read(BackupTest::historyRows));
      store.read(view -> SnapshotFile.write(view, clear));
    }
    assertArrayEquals(Files.readAllBytes(clear), exported);
    assertTrue(SnapshotFile.inspect(clear).ofEncryptedCluster());
    assertThrows(MissingKeyException.class, () -> SnapshotFile.inspect(snapshot()));
  }

  @Test
  void anEncryptedBackupFlushesWhileItSortsAndEndsIfThatFails() throws IOException {
    entryKey = DataKey.generate(MASTER);
    fill(FeatureLevel.CHECKPOINTS);
    List<Integer> flushedAt = new ArrayList<>();
    OutputStream client =
        new ByteArrayOutputStream() {
          @Override
          public void flush() throws IOException {
            boolean waiting = flushedAt.contains(size());
            flushedAt.add(size());
            if (waiting) {
              throw new IOException("the client disconnected");
            }
          }
        };

    try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
      IOException failure = assertThrows(IOException.class, () -> backup.writeTo(client));
      assertEquals("the client disconnected", failure.getMessage());
    }
    // A download lives on these bytes until the sort has ended.
    assertTrue(flushedAt.getLast() >= 300, flushedAt.toString());
    assertEquals(List.of(), DurableFiles.list(work));
    assertArrayEquals(backup(), backup());
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.CHECKPOINTS - 1, FeatureLevel.CHECKPOINTS})
  void anEncryptedRestoreHasTheSameRowsAsAClearOne(int level) throws IOException {
    fill(level);
    Path backup = Files.write(home.resolve("backup"), backup());
    SnapshotSummary clear = restore(backup, home.resolve("one"));
    String checksum = SnapshotFile.verify(backup).checksum();

    assertEquals(
        clear,
        RestoredReplica.write(
            SnapshotSource.of(backup), checksum, RESTORATION, home.resolve("two"), STORES, MASTER));
    Path encrypted = home.resolve("two/snapshots/snapshot.0_0");
    assertEquals(
        Optional.of(MASTER.id()), SnapshotFile.claimedKey(encrypted).map(WrappedKey::masterKeyId));
    assertArrayEquals(
        bytesOf(SnapshotExport.of(SnapshotSource.of(home.resolve("one/snapshots/snapshot.0_0")))),
        bytesOf(SnapshotExport.of(SnapshotSource.of(encrypted).withKeys(KEYS))));
  }

  @Test
  void aBackupNamesTheCurrentMasterKeyAsSoonAsItChanges() throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    assertNull(masterKeyOfBackup());

    DataKey key = DataKey.generate(MASTER);
    apply(List.of(new EncryptionCommand.ChangeKey(0, key.wrapped())));
    assertEquals(MASTER, masterKeyOfBackup());

    apply(List.of(new EncryptionCommand.ChangeKey(1, key.wrappedBy(NEXT_MASTER).wrapped())));
    assertEquals(NEXT_MASTER, masterKeyOfBackup());
  }

  private @Nullable MasterKey masterKeyOfBackup() throws IOException {
    try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
      return backup.masterKey();
    }
  }

  @Test
  void anOpenBackupSurvivesLaterSnapshotsAndAnInstallation() throws Exception {
    fill(FeatureLevel.CHECKPOINTS);
    byte[] expected = Files.readAllBytes(logicalSnapshot());
    Path manifest;
    try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
      manifest = storedFile(".manifest");
      for (int i = 0; i < 3; i++) {
        bindAndSnapshot("later-" + i);
      }
      Path moved = Files.move(directory.snapshots(), home.resolve("moved"));

      assertArrayEquals(expected, bytesOf(backup));
      Files.move(moved, directory.snapshots());
    }
    bindAndSnapshot("last");
    assertFalse(Files.exists(manifest));
  }

  @Test
  void aSurvivingSnapshotRestoresToTheSameStateAsItsBackup() throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    Path backup = Files.write(home.resolve("backup"), backup());
    List<Long> before = replica.read(BackupTest::historyRows);

    SnapshotSummary fromBackup = restore(backup, home.resolve("one"));
    assertEquals(fromBackup, restore(snapshot(), home.resolve("two")));

    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(home.resolve("two/snapshots/snapshot.0_0"), store);
      assertEquals(before, store.read(BackupTest::historyRows));
      assertEquals(fromBackup, store.read(view -> SnapshotFile.write(view, home.resolve("all"))));
    }
  }

  @Test
  void aCopiedSnapshotIsRefusedUntilItsCheckpointIsBesideIt() throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    backup();
    Path copy = Files.copy(snapshot(), Files.createDirectory(work.resolve("a")).resolve("copy"));

    String found =
        assertThrows(BrokenSnapshotException.class, () -> restore(copy, home.resolve("one")))
            .found();
    assertTrue(found.endsWith("replica/checkpoints to " + work.resolve("a/checkpoints")), found);

    Path beside = Files.createDirectory(copy.resolveSibling("checkpoints"));
    for (Path file : DurableFiles.list(directory.checkpoints())) {
      Files.copy(file, beside.resolve(file.getFileName()));
    }
    assertEquals(SnapshotFile.inspect(snapshot()), SnapshotFile.inspect(copy));
  }

  @ParameterizedTest
  @CsvSource({".sst, flip", ".sst, truncate", ".sst, delete", "MANIFEST, flip", ".manifest, flip"})
  void aDamagedCheckpointIsNotRestoredAndHaltsABackup(String kind, String damage)
      throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    backup();
    Path file = storedFile(kind);
    damage(file, damage);

    String found =
        assertThrows(BrokenSnapshotException.class, () -> restore(snapshot(), home.resolve("one")))
            .found();
    assertTrue(found.startsWith("has a damaged checkpoint: " + file), found);

    Path partial = home.resolve("partial");
    try (OutputStream out = Files.newOutputStream(partial)) {
      assertThrows(
          IOException.class,
          () -> {
            try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
              backup.writeTo(out);
            }
          });
    }
    assertEquals(List.of(Fault.Cause.SNAPSHOT_BROKEN), faults.causes());
    assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.inspect(partial));
  }

  @Test
  void aFailingDestinationDoesNotHaltTheNode() throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();

    try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
      assertThrows(IOException.class, () -> backup.writeTo(closed));
    }
    assertEquals(List.of(), faults.causes());
    assertEquals(List.of(), DurableFiles.list(work));
  }

  @Test
  void everyMeasuredStepOfARestoreReachesItsTotal() throws IOException {
    fill(FeatureLevel.CHECKPOINTS);
    backup();
    List<String> steps = new ArrayList<>();
    Progress progress =
        new Progress() {
          private long left;

          @Override
          public void begin(String step, long totalBytes) {
            assertTrue(left <= Sha256.BYTES, left + " bytes are left after " + steps);
            steps.add(step);
            left = totalBytes;
          }

          @Override
          public void advance(long bytes) {
            left -= bytes;
          }
        };

    RestoredReplica.write(
        SnapshotSource.of(snapshot()).reportingTo(progress),
        SnapshotFile.verify(snapshot()).checksum(),
        RESTORATION,
        home.resolve("one"),
        STORES,
        null);
    progress.begin("end", 0);

    assertTrue(
        steps.containsAll(List.of("loading the rows", "checking the rows")), steps::toString);
  }

  private static List<Long> historyRows(View view) {
    return List.of(
        view.table(RefRecord.TABLE).rows(),
        view.table(TransactionRecord.TABLE).rows(),
        view.table(IdempotencyIndex.REQUESTS).rows());
  }

  private static SnapshotSummary restore(Path file, Path target) throws IOException {
    String checksum = SnapshotFile.verify(file).checksum();
    return RestoredReplica.write(
        SnapshotSource.of(file), checksum, RESTORATION, target, STORES, null);
  }

  private Path snapshot() {
    return replica.snapshots().latestFile();
  }

  private Path logicalSnapshot() {
    Path file = home.resolve("logical");
    replica.read(view -> SnapshotFile.write(view, file));
    return file;
  }

  private byte[] backup() throws IOException {
    try (LogicalBackup backup = PinnedBackup.open(replica, work, latch)) {
      return bytesOf(backup);
    }
  }

  private static byte[] bytesOf(LogicalBackup backup) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    backup.writeTo(out);
    assertEquals(backup.sizeBytes(), out.size());
    return out.toByteArray();
  }

  private Path storedFile(String kind) throws IOException {
    String id = SnapshotFile.claimedManifest(snapshot()).orElseThrow();
    return directory
        .checkpoints()
        .resolve(
            Manifest.read(directory.checkpoints(), id).files().stream()
                .filter(file -> file.name().contains(kind))
                .max(Comparator.comparingLong(Manifest.Entry::sizeBytes))
                .map(Manifest.Entry::storedName)
                .orElse(Manifest.storedName(id)));
  }

  private static void damage(Path file, String damage) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    switch (damage) {
      case "delete" -> Files.delete(file);
      case "truncate" -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
      default -> {
        bytes[bytes.length / 4] ^= 1;
        Files.write(file, bytes);
      }
    }
  }

  /** Creates documents, idempotency keys, and both open and committed transactions. */
  private void fill(int level) {
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    apply(List.of(new IncarnationCommand.RegisterIncarnation("process", secret, level)));
    NamespaceRule gapless = NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS));
    apply(List.of(TestCommands.putNamespace(INVOICES, gapless, Precondition.none())));
    List<Command> commands = new ArrayList<>();
    LineCommand.ReserveRange one = oneValue();
    for (int i = 0; i < DOCUMENTS; i++) {
      commands.add(new IdempotentCommand.BindRef("order-" + i, one));
    }
    TransactionCommand.Place place =
        new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    List<TransactionCommand.Wanted> wanted =
        List.of(new TransactionCommand.Wanted(INVOICES, 1, false, place));
    for (int i = 0; i < 10; i++) {
      RequestHash key = new RequestHash("%040x".formatted(i));
      commands.add(
          new IdempotentCommand.Execute(
              key, key, new IdempotentCommand.KeepIds(null, 0, List.of("id-" + i))));
      commands.add(new TransactionCommand.Reserve("t" + i, wanted, "", 3_600_000, List.of()));
      if (i % 2 == 0) {
        commands.add(new TransactionCommand.Commit("t" + i, List.of(place)));
      }
    }
    apply(commands);
    assertEquals(List.of((long) DOCUMENTS, 10L, 10L), replica.read(BackupTest::historyRows));
  }

  private LineCommand.ReserveRange oneValue() {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, INVOICES);
    long generation = replica.read(view -> view.table(NamespaceRecord.TABLE).get(key).generation());
    return TestCommands.reserveRange(
        INVOICES, generation, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY);
  }

  private void bindAndSnapshot(String ref) throws Exception {
    apply(List.of(new IdempotentCommand.BindRef(ref, oneValue())));
    replica.takeSnapshotNow().get();
  }

  private void apply(List<? extends Command> commands) {
    IncarnationNumber incarnation =
        replica.read(view -> view.cluster().current().getOrDefault(NODE, IncarnationNumber.NONE));
    for (List<? extends Command> some :
        commands.stream().gather(Gatherers.windowFixed(100)).toList()) {
      List<Envelope> envelopes = new ArrayList<>();
      for (Command command : some) {
        envelopes.add(
            new Envelope(
                NODE, incarnation, NOW_MILLIS, ++index, TenantId.DEFAULT, "", "", 1, command));
      }
      ByteString stored =
          entryKey == null
              ? ByteString.EMPTY
              : ByteString.copyFrom(EncryptedEntry.encrypt(new byte[0], entryKey));
      replica.applier().apply(new LogPosition(0, index), 0, stored, () -> new Entry(envelopes));
    }
  }
}
