package io.tidemark.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CorruptionMarker;
import io.tidemark.replica.disk.DivergenceMarker;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots with checkpoints, and starts from them. The test supplies the log entries. */
class CheckpointTest {

  private static final String CLUSTER = TestCluster.GROUP_ID.getUuid().toString();
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final NodeName NODE = new NodeName("n1");
  private static final Path GOLDEN = Path.of("src/test/resources/golden-checkpoint");

  private static final StoreFactory STORES = StoreFactory.hybrid(1 << 28);

  @TempDir Path home;

  private final RecordingFaults faults = new RecordingFaults();
  private final RecordingListener listener = new RecordingListener();
  private ReplicaDirectory directory;
  private RaftStorage storage;
  private Replica replica;
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private long index;

  /** Starts at feature level 5, from a logical snapshot with one voter and a gapless sequence. */
  @BeforeEach
  void start() throws Exception {
    directory = new ReplicaDirectory(home.resolve("replica"));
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
      store.read(view ->
          SnapshotFile.write(view, directory.snapshots().resolve(SnapshotStorage.nameOf(first))));
    }
    DurabilityMarkerFile.open(directory.durabilityMarker())
        .begin(DurabilityMarker.empty(CLUSTER).withSnapshot(first));
    open();
    register(FeatureLevel.CHECKPOINTS - 1);
    apply(
        TestCommands.putNamespace(
            INVOICES,
            NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)),
            Precondition.none()));
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    storage.close();
  }

  @Test
  void snapshotsAreLogicalUntilLevelSixAndThenMigrateAtOnce() throws Exception {
    bind(0, 100);
    replica.takeSnapshotNow().get();
    assertEquals(Optional.empty(), SnapshotFile.claimedManifest(replica.snapshots().latestFile()));
    assertFalse(Files.exists(directory.checkpoints()));

    register(FeatureLevel.CHECKPOINTS);
    await()
        .atMost(TestCluster.PATIENCE)
        .pollInSameThread()
        .until(() -> {
          replica.snapshot();
          return listener.snapshots().contains(index);
        });

    assertTrue(SnapshotFile.claimedManifest(replica.snapshots().latestFile()).isPresent());
    assertRestartKeepsTheState();
  }

  @Test
  void documentsKeepTheirNumbersOverSnapshotsAndRestarts() throws Exception {
    register(FeatureLevel.CHECKPOINTS);
    for (int round = 0; round < 3; round++) {
      bind(round * 100, 100);
      replica.takeSnapshotNow().get();
      assertRestartKeepsTheState();
    }
    bind(0, 301);
  }

  @Test
  void onlyTheFilesOfKeptAndPinnedSnapshotsRemain() throws Exception {
    checkpoint();
    Path stray = Files.createFile(directory.checkpoints().resolve("0".repeat(64) + ".sst"));
    String first = manifestId();
    try (SnapshotStorage.Pin pin = replica.snapshots().pinLatest()) {
      takeSnapshots(3);
      assertEquals(first, SnapshotFile.claimedManifest(pin.file()).orElseThrow());
      SnapshotFile.inspect(pin.file());
    }
    takeSnapshots(1);

    assertFalse(Files.exists(stray));
    assertFalse(Files.exists(directory.checkpoints().resolve(Manifest.storedName(first))));
    assertEquals(2, DurableFiles.list(directory.snapshots()).size());
    DurableFiles.list(directory.snapshots()).forEach(SnapshotFile::inspect);
  }

  @ParameterizedTest
  @CsvSource({
    ".sst, delete",
    ".sst, truncate",
    "MANIFEST, flip",
    "MANIFEST, delete",
    "CURRENT, truncate",
    ".manifest, flip",
    ".manifest, truncate",
    ".manifest, delete"
  })
  void aDamagedCheckpointPreventsTheStart(String kind, String damage) throws Exception {
    checkpoint();
    Path file = storedFile(kind);
    replica.close();
    damage(file, damage);

    assertThrows(IOException.class, this::open);
    assertEquals(List.of(Fault.Cause.SNAPSHOT_BROKEN), faults.causes());
    assertTrue(faults.all().getFirst().detail().contains(file.getFileName().toString()));
  }

  @Test
  void aCheckpointOfAnotherIndexPreventsTheStart() throws Exception {
    checkpoint();
    Manifest earlier = Manifest.read(directory.checkpoints(), manifestId());
    takeSnapshots(1);
    Path snapshot = replica.snapshots().latestFile();
    try (MemoryStore rows = new MemoryStore()) {
      rows.writeOnly(tables -> tables.putCluster(replica.read(View::cluster)));
      rows.read(view -> SnapshotFile.writeWithCheckpoint(view, earlier, null, snapshot));
    }
    replica.close();

    assertThrows(IOException.class, this::open);
    assertTrue(faults.all().getFirst().detail().contains("but its checkpoint at"));
  }

  @Test
  void aCorruptDocumentHaltsTheNodeInsteadOfGettingASecondNumber() throws Exception {
    checkpoint();
    damage(storedFile(".sst"), "flip");
    replica.close();
    open();

    assertThrows(IllegalStateException.class, () -> bind(0, 1_000));
    assertEquals(List.of(Fault.Cause.SNAPSHOT_BROKEN), faults.causes());
    assertEquals(Optional.empty(), SkippedEntries.open(directory.root()).failed());
  }

  @Test
  void theScrubFindsDamageThatNobodyReads() throws Exception {
    checkpoint();
    replica.scrub();
    assertEquals(List.of(), faults.causes());
    damage(storedFile(".sst"), "flip");

    replica.scrub();
    assertEquals(List.of(Fault.Cause.SNAPSHOT_BROKEN), faults.causes());
  }

  @Test
  void afterCorruptionANodeOnlyStartsOnceAllFilesVerify() throws Exception {
    checkpoint();
    Path table = storedFile(".sst");
    damage(table, "flip");
    replica.scrub();
    replica.close();
    assertThrows(IOException.class, this::open);

    replica.close();
    damage(table, "flip");
    open();
    bind(0, 1_001);
    assertFalse(new CorruptionMarker(directory).isSet());
  }

  @Test
  void aReplicaThatDivergedFromTheMajorityDoesNotStartAgain() throws Exception {
    checkpoint();
    new DivergenceMarker(directory)
        .before(faults)
        .halt(new Fault(Fault.Cause.STATE_BROKEN, "the history differs", null));
    replica.close();

    IOException refused = assertThrows(IOException.class, this::open);
    assertTrue(refused.getMessage().endsWith("diverged says: the history differs"));
  }

  /** Pins format 2, including RocksDB's own files, which later versions of it must still open. */
  @Test
  void theGoldenSnapshotIsReadWhole() throws Exception {
    if (Boolean.getBoolean("golden.write") && !Files.exists(GOLDEN)) {
      register(FeatureLevel.CHECKPOINTS);
      bind(0, 3);
      replica.takeSnapshotNow().get();
      Path checkpoints = Files.createDirectories(GOLDEN.resolve(Manifest.DIRECTORY));
      Files.copy(replica.snapshots().latestFile(), GOLDEN.resolve("snapshot"));
      for (Path file : DurableFiles.list(directory.checkpoints())) {
        Files.copy(file, checkpoints.resolve(file.getFileName()));
      }
      Files.writeString(GOLDEN.resolve("state-hash"), replica.read(StateHash::of));
    }
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(GOLDEN.resolve("snapshot"), store);
      assertEquals(3, store.<Long>read(view -> view.table(RefRecord.TABLE).rows()));
      assertEquals(Files.readString(GOLDEN.resolve("state-hash")), store.read(StateHash::of));
    }
  }

  private void assertRestartKeepsTheState() throws IOException {
    String before = replica.read(StateHash::of);
    replica.close();
    open();
    assertEquals(before, replica.read(StateHash::of));
  }

  private void open() throws IOException {
    replica =
        new Replica(
            directory,
            STORES,
            MasterKeys.NONE,
            new SnapshotBounds(1_000_000, Long.MAX_VALUE, 0, 0),
            new FaultLatch(faults),
            listener,
            listener);
    replica.start(CLUSTER, new RaftFiles(storage, _ -> {}));
  }

  private void checkpoint() throws Exception {
    register(FeatureLevel.CHECKPOINTS);
    bind(0, 1_000);
    replica.takeSnapshotNow().get();
  }

  private void takeSnapshots(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      replica.applier().advance(new LogPosition(0, ++index));
      replica.takeSnapshotNow().get();
    }
  }

  private String manifestId() throws IOException {
    return SnapshotFile.claimedManifest(replica.snapshots().latestFile()).orElseThrow();
  }

  private Path storedFile(String kind) throws IOException {
    return directory
        .checkpoints()
        .resolve(
            Manifest.read(directory.checkpoints(), manifestId()).files().stream()
                .filter(file -> file.name().contains(kind))
                .map(Manifest.Entry::storedName)
                .findFirst()
                .orElse(Manifest.storedName(manifestId())));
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

  private void register(int level) {
    Outcome outcome =
        apply(new IncarnationCommand.RegisterIncarnation("process-" + index, null, level));
    incarnation = ((IncarnationOutcome.IncarnationRegistered) outcome).number();
  }

  /** Requests the documents, each of which must have the number of its position. */
  private void bind(int first, int count) {
    long generation =
        replica.read(view ->
            view.table(NamespaceRecord.TABLE)
                .get(new NamespaceKey(TenantId.DEFAULT, INVOICES))
                .generation());
    LineCommand.ReserveRange one =
        TestCommands.reserveRange(INVOICES, generation, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY);
    for (int i = first; i < first + count; i++) {
      Outcome outcome = apply(new IdempotentCommand.BindRef("order-" + i, one));
      assertEquals(i + 1, ((IdempotentOutcome.RefBound) outcome).ref().value());
    }
  }

  private Outcome apply(Command command) {
    Envelope envelope =
        new Envelope(
            NODE, incarnation, 1_800_000_000_000L, ++index, TenantId.DEFAULT, "", "", 1, command);
    return replica
        .applier()
        .apply(new LogPosition(0, index), 0, ByteString.EMPTY, () -> new Entry(List.of(envelope)))
        .getFirst()
        .outcome();
  }
}
