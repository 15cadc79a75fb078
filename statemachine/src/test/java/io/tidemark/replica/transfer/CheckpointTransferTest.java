package io.tidemark.replica.transfer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's and a follower's side of a transfer, with real files but without Raft. */
class CheckpointTransferTest implements TransferEvents {
  private static final NodeName LEADER = new NodeName("n1");
  private static final NodeName FOLLOWER = new NodeName("n2");
  private static final int TABLE_BYTES = 200_000;

  @TempDir Path home;

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong received = new AtomicLong();
  private final AtomicLong abandoned = new AtomicLong();
  private final List<String> halts = new CopyOnWriteArrayList<>();
  private volatile long linkBreaksAfter = Long.MAX_VALUE;
  private volatile boolean flipOnce;
  private volatile DownloadProgress progress;
  private SnapshotStorage leader;
  private SnapshotStorage follower;
  private CheckpointSender sender;
  private CheckpointReceiver receiver;
  private FollowerCatchUp catchUp;
  private Manifest manifest;

  @BeforeEach
  void start() throws IOException {
    leader = storage("leader");
    manifest = takeSnapshot(10, 1, 2);
    sender = new CheckpointSender(leader, (detail, _) -> halts.add(detail), this, nanos::get);
    sender.connect(
        (_, _, manifestId, _) -> progress = receiver.offer(LEADER, manifestId, this::read));
    catchUp = new FollowerCatchUp(sender, FOLLOWER, "n2:1", Runnable::run);
    startFollower();
  }

  @AfterEach
  void stop() {
    receiver.close();
  }

  @Test
  void aDownloadResumesWithinAFileAfterARestartAndACleanUp() throws IOException {
    interruptWithinTheSecondTable();
    receiver.close();
    startFollower();
    follower.deleteUnusedCheckpointFiles();
    linkBreaksAfter = Long.MAX_VALUE;

    assertEquals(10, transfer().getIndex());
    assertEquals(manifest.sizeBytes() + manifest.text().length(), received.get());
  }

  @Test
  void anotherLeadersCheckpointReusesCommonFilesAndFreesTheOthers() throws IOException {
    interruptWithinTheSecondTable();
    Manifest first = manifest;
    catchUp.close();
    manifest = takeSnapshot(20, 2, 3);
    catchUp = new FollowerCatchUp(sender, FOLLOWER, "n2:1", Runnable::run);
    linkBreaksAfter = Long.MAX_VALUE;

    assertEquals(20, transfer().getIndex());
    assertEquals(
        3 * TABLE_BYTES + first.text().length() + manifest.text().length(), received.get());
    assertFalse(Files.exists(table(follower, first)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"present", "partial", "link"})
  void damageOutsideTheLeaderIsRepaired(String where) throws IOException {
    follower.checkpoints().create();
    Path table = table(follower, manifest);
    switch (where) {
      case "present" -> Files.write(table, new byte[TABLE_BYTES]);
      case "partial" -> Files.write(Path.of(table + FileDownload.PARTIAL), new byte[100]);
      default -> flipOnce = true;
    }

    transfer();
    assertEquals(List.of(), halts);
  }

  @ParameterizedTest
  @ValueSource(strings = {"corrupt", "truncated", "missing", "manifest", "snapshot", "header"})
  void aLeaderHaltsOnItsOwnDamage(String damage) throws IOException {
    Path file =
        switch (damage) {
          case "manifest" ->
              leader.checkpoints().directory().resolve(Manifest.storedName(manifest.id()));
          case "snapshot", "header" -> leader.latestFile();
          default -> table(leader, manifest);
        };
    switch (damage) {
      case "corrupt" -> Files.write(file, new byte[TABLE_BYTES]);
      case "truncated", "header" -> Files.write(file, new byte[1]);
      default -> Files.delete(file);
    }

    pollUntil(() -> !halts.isEmpty());
    assertTrue(halts.getFirst().contains(file.getFileName().toString()), halts::toString);
    assertFalse(Files.exists(table(follower, manifest)));
  }

  @Test
  void aRefusedSnapshotIsVerifiedAndNotResentAtOnce() throws IOException {
    transfer();
    for (int i = 0; i < 5; i++) {
      assertNull(catchUp.snapshotToSend(leader.getLatestSnapshot(), true));
    }
    Files.write(leader.latestFile(), new byte[1], StandardOpenOption.APPEND);
    pollUntil(() -> !halts.isEmpty());
  }

  @Test
  void onlyTheOfferedFilesCanBeReadAndOnlyByThatFollower() throws IOException {
    String id = manifest.id();
    String name = manifest.files().getFirst().storedName();
    assertThrows(IOException.class, () -> sender.read(FOLLOWER, id, name, 0, 1));
    transfer();
    String unlisted = takeSnapshot(20, 9).files().getFirst().storedName();

    assertEquals(TABLE_BYTES, sender.read(FOLLOWER, id, name, 0, Integer.MAX_VALUE).length);
    assertEquals(0, sender.read(FOLLOWER, id, name, Long.MAX_VALUE, 1).length);
    assertThrows(IOException.class, () -> sender.read(new NodeName("n9"), id, name, 0, 1));
    assertThrows(IOException.class, () -> sender.read(FOLLOWER, id, name, -1, 1));
    for (String other : List.of(unlisted, "", "../snapshots/snapshot.1_10", "./" + name)) {
      assertThrows(IOException.class, () -> sender.read(FOLLOWER, id, other, 0, 1));
    }
    assertThrows(IllegalArgumentException.class, () -> receiver.offer(LEADER, "../x", this::read));
    assertEquals(List.of(), halts);
  }

  @Test
  void theSnapshotAndItsLogAreRetainedUntilTheFollowerHasCaughtUp() throws IOException {
    interruptWithinTheSecondTable();
    for (int i = 2; i <= 5; i++) {
      takeSnapshot(10L * i, 10 + i);
    }
    assertEquals(9, sender.purgeLimit(50));
    linkBreaksAfter = Long.MAX_VALUE;
    assertEquals(10, transfer().getIndex());

    catchUp.replicating(30);
    assertEquals(29, sender.purgeLimit(50));
    catchUp.replicating(50);
    assertEquals(50, sender.purgeLimit(50));
    takeSnapshot(60, 16);
    assertFalse(Files.exists(table(leader, manifest)));
  }

  @Test
  void nothingIsRetainedForAFollowerThatIsDown() {
    assertNull(catchUp.snapshotToSend(leader.getLatestSnapshot(), false));
    assertEquals(50, sender.purgeLimit(50));
  }

  @Test
  void retentionEndsWithoutProgressAndSoDoesTheFollowers() throws IOException {
    interruptWithinTheSecondTable();
    nanos.addAndGet(CheckpointSender.STALL_NANOS_MAX + 1);

    assertEquals(50, sender.purgeLimit(50));
    assertTrue(catchUp.hasStalled());
    assertEquals(1, abandoned.get());
    await()
        .pollDelay(Duration.ZERO)
        .until(() -> {
          receiver.discardIfIdle();
          return DurableFiles.list(follower.checkpoints().directory()).isEmpty();
        });
  }

  @Test
  void retentionEndsWhenTheLogThatTheFollowerLacksIsTooLarge() throws IOException {
    transfer();
    int most = (int) CheckpointSender.LOG_BYTES_MIN - 1;
    sender.applied(most);
    takeSnapshot(20, 1);
    assertEquals(9, sender.purgeLimit(20));
    takeSnapshot(30, 1);
    catchUp.replicating(20);
    sender.applied(most);
    assertEquals(19, sender.purgeLimit(30));

    sender.applied(2);
    assertEquals(30, sender.purgeLimit(30));
    assertFalse(catchUp.hasStalled());
    assertEquals(1, abandoned.get());
  }

  @Override
  public void checkpointReceived(int bytes) {
    received.addAndGet(bytes);
  }

  @Override
  public void catchUpAbandoned() {
    abandoned.incrementAndGet();
  }

  private byte[] read(String manifestId, String name, long offset, int length) throws IOException {
    if (received.get() >= linkBreaksAfter) {
      throw new IOException("the link is down");
    }
    byte[] chunk = sender.read(FOLLOWER, manifestId, name, offset, Math.min(length, 30_000));
    if (flipOnce && offset > 0 && chunk.length > 0) {
      flipOnce = false;
      chunk[0] ^= 1;
    }
    return chunk;
  }

  private void interruptWithinTheSecondTable() {
    linkBreaksAfter = TABLE_BYTES * 3 / 2;
    pollUntil(() -> progress.problem() != null);
    assertFalse(progress.complete());
  }

  /** Runs until the snapshot may be sent, and checks that the follower has all its files. */
  private SnapshotInfo transfer() throws IOException {
    SnapshotInfo snapshot = waiting().until(this::heartbeat, Objects::nonNull);
    Path directory = follower.checkpoints().directory();
    for (Manifest.Entry file : Manifest.read(directory, manifest.id()).files()) {
      file.verify(directory, true);
    }
    return snapshot;
  }

  private void pollUntil(BooleanSupplier condition) {
    waiting()
        .until(() -> {
          assertNull(heartbeat());
          return condition.getAsBoolean();
        });
  }

  private static ConditionFactory waiting() {
    return await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(20))
        .pollInSameThread();
  }

  private SnapshotInfo heartbeat() {
    nanos.addAndGet(FollowerCatchUp.OFFER_NANOS);
    return catchUp.snapshotToSend(leader.getLatestSnapshot(), true);
  }

  private void startFollower() throws IOException {
    follower = storage("follower");
    receiver = new CheckpointReceiver(follower.checkpoints(), this::cleanUp, this, nanos::get);
    receiver.open();
  }

  private void cleanUp() {
    try {
      follower.deleteUnusedCheckpointFiles();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SnapshotStorage storage(String name) throws IOException {
    SnapshotStorage storage = new SnapshotStorage(new ReplicaDirectory(home.resolve(name)));
    storage.open();
    return storage;
  }

  private static Path table(SnapshotStorage storage, Manifest manifest) {
    return storage.checkpoints().directory().resolve(manifest.files().getFirst().storedName());
  }

  /** Publishes a snapshot whose checkpoint has an empty file and one table per seed. */
  private Manifest takeSnapshot(long index, int... seeds) throws IOException {
    Path checkpoint = Files.createDirectory(home.resolve("checkpoint"));
    for (int seed : seeds) {
      byte[] content = new byte[TABLE_BYTES];
      new Random(seed).nextBytes(content);
      Files.write(checkpoint.resolve(seed + ".sst"), content);
    }
    Files.createFile(checkpoint.resolve("EMPTY"));
    Manifest added = leader.checkpoints().add(checkpoint);
    Path file = home.resolve("snapshot");
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> ReplicatedState.begin(tables, "cluster"));
      store.read(view -> SnapshotFile.writeWithCheckpoint(view, added, null, file));
    }
    leader.publish(file, new LogPosition(1, index));
    leader.deleteUnusedCheckpointFiles();
    return added;
  }
}
