package io.tidemark.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.EntryReplay;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.ratis.Proposal;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.replica.snapshot.SnapshotSchedule;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** A replica without a Raft server. The test supplies the log entries. */
class ReplicaTest {

  private static final String CLUSTER = TestCluster.GROUP_ID.getUuid().toString();

  @TempDir Path home;
  private final RecordingFaults faults = new RecordingFaults();
  private final RecordingListener listener = new RecordingListener();
  private ReplicaDirectory directory;
  private RaftStorage storage;
  private Replica replica;
  private final List<Path> fsynced = new ArrayList<>();
  private boolean diskFails;
  private long index = -1;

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
    open();
  }

  private void open() throws IOException {
    replica =
        new Replica(
            directory,
            home -> new MemoryStore(),
            MasterKeys.NONE,
            new SnapshotBounds(1, Long.MAX_VALUE, 0, 0),
            new FaultLatch(faults),
            listener,
            listener);
    replica.start(CLUSTER, new RaftFiles(storage, this::fsync));
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    storage.close();
  }

  @Test
  void anEntryCountsAsAppliedOnlyAfterTheListenerIsNotified() {
    List<LogPosition> seen = new ArrayList<>();
    listener.whileReported(() -> seen.add(replica.applied()));
    LogPosition position = new LogPosition(1, 0);

    replica.applier().apply(position, 0, ByteString.EMPTY, () -> Proposal.registration(1));

    assertEquals(List.of(LogPosition.NOTHING), seen);
    assertEquals(position, replica.applied());
  }

  @Test
  void aPositionIsReportedToTheListenerBeforeItsWaitersWakeUp() {
    List<LogPosition> reported = new ArrayList<>();
    listener.whileAdvanced(position -> {
      assertEquals(position, replica.applied());
      reported.add(position);
    });

    replica
        .applier()
        .apply(new LogPosition(1, 0), 0, ByteString.EMPTY, () -> Proposal.registration(1));
    replica.applier().advance(new LogPosition(1, 1));

    assertEquals(List.of(new LogPosition(1, 0), new LogPosition(1, 1)), reported);
  }

  @Test
  void anEntryOfALaterVersionHaltsAndCanNotBeSkipped() throws IOException {
    byte[] later = EntryEncoding.encode(Proposal.registration(1));
    later[1] = EntryEncoding.VERSION + 1;

    assertThrows(
        IllegalStateException.class,
        () ->
            replica
                .applier()
                .apply(next(), 0, ByteString.EMPTY, () -> EntryEncoding.decode(later)));

    assertTrue(faults.all().getFirst().detail().endsWith("upgrade this node"));
    assertEquals(Optional.empty(), SkippedEntries.open(directory.root()).failed());
  }

  @Test
  void theListenersEntriesReplayToTheSameStateWithoutTheSkippedOne() throws IOException {
    LogPosition skipped = new LogPosition(1, 1);
    replica.close();
    SkippedEntries skips = SkippedEntries.open(directory.root());
    skips.fail(skipped);
    skips.offer(skipped);
    skips.skip(skipped);
    open();

    apply(Proposal.registration(1));
    apply(Proposal.registration(2));
    advance(1);
    apply(Proposal.registration(3));

    assertEquals(4, listener.entries().size());
    assertEquals(AppliedEntry.empty(skipped), listener.entries().get(1));
    try (MemoryStore copy = new MemoryStore()) {
      EntryReplay replay = new EntryReplay(MasterKeys.NONE);
      copy.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER));
      listener.entries().forEach(entry -> copy.writeOnly(tables -> replay.apply(tables, entry)));
      assertEquals(replica.read(StateHash::of), copy.read(StateHash::of));
    }
  }

  @Test
  void aFenceHaltsBeforeAnyoneSeesItsEntryAndAgainAtTheNextStart() throws IOException {
    ArchiveConflict fence = new ArchiveConflict(true, 9);
    apply(Proposal.registration(1));
    propose(new IncarnationCommand.FinishUpgrade(FeatureLevel.ARCHIVE));
    propose(new ArchiveCommand.Enable("a1"));

    assertThrows(IllegalStateException.class, () -> propose(new ArchiveCommand.Halt(1, fence)));
    assertEquals(3, listener.entries().size());
    assertEquals(Optional.empty(), SkippedEntries.open(directory.root()).failed());

    replica.close();
    assertThrows(IOException.class, this::open);
    assertEquals(List.of(Fault.Cause.FENCED, Fault.Cause.FENCED), faults.causes());
    assertEquals(fence.detail(), faults.all().getLast().detail());
  }

  @Test
  void anEmptyReplicaBeginsBeforeTheFirstEntry() {
    assertEquals(LogPosition.NOTHING, replica.applied());
    assertNull(replica.snapshots().getLatestSnapshot());
    assertEquals(CLUSTER, listener.replaced().getFirst().clusterId());
  }

  @Test
  void aFinishedSnapshotIsReportedOnceAndOnlyWhenItIsDurable() throws Exception {
    advance(10);
    assertEquals(SnapshotSchedule.NO_SNAPSHOT, replica.snapshot());
    awaitSnapshot(9);
    assertTrue(Files.exists(directory.snapshots().resolve("snapshot.1_9")));
    advance(5);
    assertEquals(9, replica.snapshot());
    assertEquals(SnapshotSchedule.NO_SNAPSHOT, replica.snapshot(), "reported twice");
    awaitSnapshot(14);
    assertEquals(14, replica.snapshot());
    DurabilityMarker marker = DurabilityMarkerFile.open(directory.durabilityMarker()).marker();
    assertEquals(new LogPosition(1, 14), marker == null ? null : marker.snapshot());
  }

  @Test
  void withoutANewEntryNoSnapshotIsTaken() {
    advance(10);
    replica.snapshot();
    awaitSnapshot(9);
    assertEquals(9, replica.snapshot());
    assertEquals(SnapshotSchedule.NO_SNAPSHOT, replica.snapshot());
    replica.snapshot();
    assertEquals(List.of(9L), listener.snapshots());
  }

  @Test
  void twoSnapshotsAreKept() throws Exception {
    for (int i = 1; i <= 4; i++) {
      advance(10);
      replica.snapshot();
      awaitSnapshot(10L * i - 1);
      replica.snapshot();
    }
    assertEquals(
        List.of("snapshot.1_29", "snapshot.1_39"),
        DurableFiles.list(directory.snapshots()).stream()
            .map(path -> path.getFileName().toString())
            .toList());
  }

  @Test
  void aFailedSnapshotIsReportedAndRetriedSomeEntriesLater() throws Exception {
    advance(10);
    Files.delete(directory.outgoing());
    replica.snapshot();
    await().atMost(TestCluster.PATIENCE).until(() -> listener.failedSnapshots().size() == 1);
    Files.createDirectory(directory.outgoing());
    advance(SnapshotSchedule.RETRY_ENTRIES - 1);
    replica.snapshot();
    assertEquals(List.of(), listener.snapshots());
    advance(1);
    replica.snapshot();
    awaitSnapshot(index);
    assertEquals(1, listener.failedSnapshots().size());
    assertEquals(List.of(), faults.all());
  }

  @Test
  void whileASnapshotIsBeingInstalledNoneIsPublishedAndNoOtherIsAccepted() throws Exception {
    advance(10);
    replica.beginInstall(false);
    replica.snapshot();
    assertThrows(IllegalStateException.class, () -> replica.beginInstall(false));
    assertEquals(1, listener.refusedSnapshots());
    replica.close();
    assertEquals(List.of(), DurableFiles.list(directory.snapshots()));
    assertEquals(List.of(), listener.snapshots());
  }

  @Test
  void aConfigurationThatRatisCouldNotStoreHalts() {
    assertThrows(
        IllegalStateException.class,
        () ->
            replica
                .applier()
                .changeMembers(next(), Membership.ofVoters(Set.of(new NodeName("n1")))));
    assertEquals(1, faults.all().size());
    assertTrue(faults.all().getFirst().detail().contains("raft-meta.conf"));
  }

  @Test
  void aSegmentsDirectoryEntryIsFsyncedOnceBeforeItsEntriesAreAcknowledged() throws Exception {
    Path current = storage.getStorageDir().getCurrentDir().toPath();
    replica.syncSegments();
    fsynced.clear();
    Path open = Files.createFile(current.resolve("log_inprogress_0"));
    replica.syncSegments();
    replica.syncSegments();
    assertEquals(List.of(current), fsynced);
    Files.move(open, current.resolve("log_0-9"));
    replica.syncSegments();
    assertEquals(List.of(current, current), fsynced);
  }

  @Test
  void aSegmentThatReplacesOneOfTheSameNameIsFsyncedToo() throws Exception {
    Path current = storage.getStorageDir().getCurrentDir().toPath();
    Path open = Files.createFile(current.resolve("log_inprogress_10"));
    replica.syncSegments();
    replica.replaceFrom(10);
    replica.syncSegments();
    Files.delete(open);
    Files.createFile(open);
    fsynced.clear();
    replica.syncSegments();
    assertEquals(List.of(current), fsynced);
  }

  @Test
  void aFailedDirectoryFsyncHalts() {
    diskFails = true;
    assertThrows(IllegalStateException.class, replica::syncSegments);
    assertEquals(List.of(Fault.Cause.LOG_FAILED), faults.causes());
  }

  private void fsync(Path directory) throws IOException {
    if (diskFails) {
      throw new IOException("Input/output error");
    }
    fsynced.add(directory);
  }

  private void propose(Command command) {
    apply(new Entry(List.of(Proposal.envelope("n1", new IncarnationNumber(1), "", command))));
  }

  private void apply(Entry entry) {
    replica
        .applier()
        .apply(next(), 0, ByteString.copyFrom(EntryEncoding.encode(entry)), () -> entry);
  }

  private void advance(long entries) {
    for (long i = 0; i < entries; i++) {
      replica.applier().advance(next());
    }
  }

  private LogPosition next() {
    return new LogPosition(1, ++index);
  }

  /** Also waits for the writer to clean up, because it begins no other snapshot until then. */
  private void awaitSnapshot(long expected) {
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> listener.snapshots().contains(expected) && replica.snapshotProgress() < 0);
  }
}
