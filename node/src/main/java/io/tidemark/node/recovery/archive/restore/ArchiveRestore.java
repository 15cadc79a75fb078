package io.tidemark.node.recovery.archive.restore;

import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.archive.Fence;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.state.View;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.recovery.archive.restore.Chain.Tail;
import io.tidemark.node.recovery.archive.restore.ReplayReport.Exactness;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an archive, or fences it and writes its last state as a backup.
 *
 * <ol>
 *   <li>A fence halts the cluster for good, so whatever can be checked is checked before it.
 *   <li>A file is only marked as restored while a fence ends the archive, and has every entry
 *       before it.
 *   <li>A repeated restore reuses that fence, and writes the same state.
 * </ol>
 */
public final class ArchiveRestore {

  /** A leader writes a segment at least every 10 s. The rest allows for an election. */
  static final Duration SILENCE_MIN = Duration.ofSeconds(15);

  /** How far this machine's clock may be ahead of both the writer's and the store's. */
  private static final Duration CLOCK_ERROR_MAX = Duration.ofMinutes(15);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration FENCING_MAX = Duration.ofMinutes(2);

  /** How many consecutive numbers are tried against a running cluster before listing again. */
  private static final int RACED_NUMBERS_MAX = 8;

  private final Chain chain;
  private final MasterKeys keys;
  private final Progress progress;
  private final RestoreClock clock;
  private boolean mayHaveFenced;
  private long listedMillis;

  /** What the operator states. */
  public enum Flag {
    /** The cluster issued nothing outside sync mode after the archive's last entry. */
    NEVER_FORCED,
    /** A cluster that still writes to the archive shall be halted. */
    FENCE_LIVE
  }

  public ArchiveRestore(ObjectStore store, MasterKeys keys, Progress progress, RestoreClock clock) {
    this.chain = new Chain(store, progress, clock);
    this.keys = keys;
    this.progress = progress;
    this.clock = clock;
  }

  /**
   * Replays the archive, and changes nothing.
   *
   * @param directory holds the temporary files
   * @throws BrokenArchiveException if it can't be restored
   * @throws MissingKeyException if it needs another master key
   */
  public ReplayReport verify(Path directory) throws IOException {
    try (WorkDirectory work = WorkDirectory.createIn(directory);
        Replay replay = replayIn(work)) {
      Tail tail = list();
      replay.advanceTo(chain.lastSegment(tail));
      return report(replay, tail, exactness(replay.archive(), Set.of()));
    }
  }

  /**
   * Like {@link #verify}, and replaces the file atomically with a plain backup.
   *
   * @param untilDamage whether a missing or corrupt segment ends the replay instead of failing it
   */
  public ReplayReport export(Path file, boolean untilDamage) throws IOException {
    Path directory = directoryOf(file);
    try (WorkDirectory work = WorkDirectory.createIn(directory);
        Replay replay = replayIn(work)) {
      Tail tail = list();
      if (untilDamage) {
        replay.advanceUntilDamage(chain.lastIntactSegment(tail, replay::warnOfLoss));
      } else {
        replay.advanceTo(chain.lastSegment(tail));
      }
      requireWritable(replay, directory);
      Path written = work.path().resolve("backup");
      write(replay, written);
      publish(written, file);
      return report(replay, tail, Exactness.UNFENCED);
    }
  }

  /**
   * Replays and fences the archive, and replaces the file atomically. Fails like {@link #verify}.
   *
   * @throws RestoreRefusedException if a cluster still writes to the archive
   */
  public ReplayReport restore(Path file, Set<Flag> flags) throws IOException {
    return restore(file, flags, _ -> {});
  }

  /**
   * Like {@link #restore(Path, Set)}, with a last check by the caller.
   *
   * @param beforeFence sees what is about to be fenced, and may throw to prevent that
   */
  public ReplayReport restore(Path file, Set<Flag> flags, Consumer<ReplayReport> beforeFence)
      throws IOException {
    Path directory = directoryOf(file);
    boolean live = flags.contains(Flag.FENCE_LIVE);
    try (WorkDirectory work = WorkDirectory.createIn(directory);
        Replay replay = replayIn(work)) {
      // The file system must accept the name.
      Files.createFile(
          Files.createDirectory(work.path().resolve("name")).resolve(file.getFileName()));
      Tail tail = list();

      replay.advanceTo(chain.lastSegment(tail));
      if (live && !tail.isFence()) {
        // The first pass may have taken long.
        tail = chain.tail(tail);
        replay.advanceTo(chain.lastSegment(tail));
      }
      requireWritable(replay, directory);
      if (!tail.isFence() && !live) {
        awaitSilence(tail, replay.last().segment());
      }
      if (!tail.isFence() && (live || chain.tail(tail).equals(tail))) {
        beforeFence.accept(report(replay, tail, exactness(replay.archive(), flags)));
      }
      Tail fence = fence(tail, replay.last().hash(), live);
      replay.advanceTo(chain.lastSegment(fence));

      if (tail.isFence() && !replay.archive().isGated()) {
        // In async mode, a successor serves before it has archived anything.
        replay.warn(
            "the archive was restored before. If a cluster ran from that restore, it archived"
                + " nothing, so the bound must also cover its RAISED BY and all that it reserved");
      }
      ReplayReport report = report(replay, fence, exactness(replay.archive(), flags));
      Path written = work.path().resolve("backup");
      boolean exact = report.exactness() == Exactness.EXACT;
      replay.replica().change(tables -> ArchiveRules.markRestored(tables, fence.number(), exact));
      write(replay, written);
      requireLast(fence.number(), chain.tail(fence));
      publish(written, file);
      return report;
    }
  }

  /** After a failure, returns whether the archive may have been changed. */
  public boolean mayHaveFenced() {
    return mayHaveFenced;
  }

  /** Returns the directory of a backup that is to be written. */
  private static Path directoryOf(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new IOException(file + " is not a regular file");
    }
    return directory;
  }

  private static void publish(Path written, Path file) throws IOException {
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncDirectory(directoryOf(file));
  }

  private Replay replayIn(WorkDirectory work) {
    return new Replay(chain, keys, work.path().resolve("replica"), progress);
  }

  private Tail list() throws IOException {
    progress.begin("listing the archive", Progress.UNKNOWN);
    Tail tail = chain.tail(null);
    listedMillis = clock.millis();
    return tail;
  }

  private void requireWritable(Replay replay, Path directory) throws IOException {
    boolean encrypted = masterKey(replay) != null;
    try (LogicalBackup backup = replay.replica().backup(progress)) {
      long size = backup.sizeBytes();
      long needed = (encrypted ? EncryptedBackup.fileBytes(size) : size) + backup.temporaryBytes();
      long free = Files.getFileStore(directory).getUsableSpace();
      if (free < needed) {
        throw new IOException(
            "%s lacks %d MiB of free space for the backup"
                .formatted(directory, Math.ceilDiv(needed - free, 1 << 20)));
      }
    }
  }

  /** Returns once the tail has changed, or no running cluster can have been silent for so long. */
  private void awaitSilence(Tail tail, Segment last) throws IOException {
    progress.begin("checking that no cluster writes to the archive", Progress.UNKNOWN);
    long writtenMillis = Math.max(tail.modifiedMillis(), last.writtenMillis());
    long silentMillis = Math.min(listedMillis, writtenMillis + CLOCK_ERROR_MAX.toMillis());
    while (clock.millis() < silentMillis + SILENCE_MIN.toMillis()
        && chain.tail(tail).equals(tail)) {
      clock.sleep(POLL_INTERVAL);
    }
  }

  /** Returns the fence at the archive's end, after writing it if there is none. */
  private Tail fence(Tail replayed, String hash, boolean live) throws IOException {
    progress.begin("fencing the archive", Progress.UNKNOWN);
    chain.requireConditionalPuts();
    long deadlineMillis = clock.millis() + FENCING_MAX.toMillis();
    Tail tail = replayed.isFence() ? replayed : chain.tail(replayed);
    while (!tail.isFence()) {
      if (!live && !tail.equals(replayed)) {
        throw new RestoreRefusedException(
            "the archive is still growing, so its cluster is running. For a drill, use 'tidemark"
                + " archive verify'. To replace the cluster, stop it, or add --fence-live, which"
                + " halts it for good");
      }
      if (clock.millis() > deadlineMillis) {
        throw new RestoreRefusedException(
            "the cluster takes each segment number first; stop it, or restore from a machine that"
                + " is closer to the store");
      }
      tail = putFenceAfter(tail, hash, live ? RACED_NUMBERS_MAX : 1);
    }
    chain.requireFenceHolds(tail);
    return tail;
  }

  /** Tries the next numbers without reading them, to overtake a busy writer. Returns the tail. */
  private Tail putFenceAfter(Tail tail, String hash, int numbers) throws IOException {
    mayHaveFenced = true;
    for (long number = tail.number() + 1; number <= tail.number() + numbers; number++) {
      if (chain.put(new Fence(number, hash))) {
        return requireLast(number, chain.tail(tail));
      }
    }
    Tail taken = chain.tail(tail);
    mayHaveFenced = taken.isFence();
    return taken;
  }

  private static Tail requireLast(long fence, Tail tail) {
    if (tail.number() != fence) {
      throw new RestoreRefusedException(
          "the archive doesn't end at its fence, number %d. Another restore, or a cluster that was restored from it, is running"
              .formatted(fence));
    }
    return tail;
  }

  private void write(Replay replay, Path file) throws IOException {
    MasterKey master = masterKey(replay);

    try (LogicalBackup backup = replay.replica().backup(progress)) {
      SnapshotFile.write(
          backup, file, master == null ? Sealing.NONE : EncryptedBackup.to(BackupKey.of(master)));
    }
  }

  /** Requires the cluster's last master key, which the replay may not have needed. */
  private @Nullable MasterKey masterKey(Replay replay) {
    return replay
        .replica()
        .read(view -> Optional.ofNullable(EncryptionRecord.of(view)))
        .map(record -> keys.require(record.key().masterKeyId()))
        .orElse(null);
  }

  private ReplayReport report(Replay replay, Tail tail, Exactness exactness) {
    ArchiveRecord archive = replay.archive();
    MasterKey master = masterKey(replay);
    // A copy has new modification times, and a writer's clock may have been ahead.
    long writtenMillis =
        Math.min(
            tail.modifiedMillis(),
            replay.reached().map(Segment::writtenMillis).orElse(replay.base().createdMillis()));
    return new ReplayReport(
        replay.replica().read(View::cluster),
        archive.mode(),
        exactness,
        replay.base(),
        replay.reached().map(Segment::number).orElse(replay.base().firstSegment() - 1),
        tail.isFence() ? tail.number() : null,
        master == null ? null : master.id(),
        Duration.ofMillis(Math.max(0, listedMillis - writtenMillis)),
        replay.warnings());
  }

  private static Exactness exactness(ArchiveRecord archive, Set<Flag> flags) {
    if (!archive.allowsExactRestore()) {
      return archive.pending() == null ? Exactness.ASYNC : Exactness.CHANGING;
    }
    return flags.contains(Flag.NEVER_FORCED) ? Exactness.EXACT : Exactness.UNCONFIRMED;
  }
}
