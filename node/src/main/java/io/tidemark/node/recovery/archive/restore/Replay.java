package io.tidemark.node.recovery.archive.restore;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EncodingException;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.ScratchReplica;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state that a base and the segments after it lead to. Not thread-safe.
 *
 * <ol>
 *   <li>Every entry after the base is applied, in order, from segments whose hashes form a chain.
 *   <li>Each one grants the numbers that it granted in the cluster.
 * </ol>
 */
final class Replay implements Closeable {

  private final Chain chain;
  private final MasterKeys keys;
  private final Path directory;
  private final Progress progress;
  private final List<String> warnings = new ArrayList<>();

  private @Nullable Start start;
  private Chain.@Nullable Stored last;
  private @Nullable ClusterSecret secret;
  private long appliedIndex;

  /** Stays set if an entry fails, which leaves a state that the cluster never had. */
  private boolean applying;

  private record Start(BaseRef base, ScratchReplica replica) {}

  /**
   * @param directory for this replay's exclusive use; it need not exist
   */
  Replay(Chain chain, MasterKeys keys, Path directory, Progress progress) {
    this.chain = chain;
    this.keys = keys;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Replays up to a segment. If that names another base, the replay starts over, because the
   * entries before a base may never have been archived.
   *
   * @throws BrokenArchiveException if an object is missing, corrupt or out of place
   */
  void advanceTo(Segment target) throws IOException {
    loadBaseOf(target);
    applyUpTo(target);
  }

  /** Like {@link #advanceTo}, but stops with a warning before a missing or corrupt segment. */
  void advanceUntilDamage(Segment target) throws IOException {
    loadBaseOf(target);
    try {
      applyUpTo(target);
    } catch (BrokenArchiveException damage) {
      if (applying) {
        throw damage;
      }
      warnOfLoss(damage);
    }
  }

  void warnOfLoss(BrokenArchiveException damage) {
    warn(
        damage.getMessage()
            + "; the file lacks everything from there on, so the bound must cover that too");
  }

  /** Returns the last segment that was applied, if there is more than the base. */
  Optional<Segment> reached() {
    return Optional.ofNullable(last).map(Chain.Stored::segment);
  }

  private void loadBaseOf(Segment target) throws IOException {
    if (last == null || !last.segment().base().equals(target.base())) {
      close();
      start = load(target);
      appliedIndex = base().index();
      secret = replica().read(View::cluster).secret();
      requireBaseOf(target);
    }
  }

  private void applyUpTo(Segment target) throws IOException {
    long from = last == null ? base().firstSegment() : last.segment().number() + 1;
    chain.forEach(
        from,
        target.number(),
        stored -> {
          progress.begin(
              "replaying segment %d of %d".formatted(stored.segment().number(), target.number()),
              Progress.UNKNOWN);
          apply(stored);
        });
  }

  ScratchReplica replica() {
    return Objects.requireNonNull(start).replica();
  }

  ArchiveRecord archive() {
    return replica().read(view -> Objects.requireNonNull(ArchiveRecord.of(view)));
  }

  BaseRef base() {
    return Objects.requireNonNull(start).base();
  }

  Chain.Stored last() {
    return Objects.requireNonNull(last);
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private Start load(Segment target) throws IOException {
    BaseRef newest = target.base();
    try {
      return new Start(newest, open(newest));
    } catch (BrokenArchiveException broken) {
      BaseRef earlier = chain.baseBefore(newest);
      if (earlier == null || target.lastIndex() < newest.index()) {
        throw broken;
      }
      warn(broken.getMessage() + "; the replay started at the base before it");
      return new Start(earlier, open(earlier));
    }
  }

  private void requireBaseOf(Segment target) {
    ClusterRecord cluster = replica().read(View::cluster);
    if (!cluster.clusterId().equals(target.author().clusterId())
        || cluster.applied().index() != base().index()
        || base().firstSegment() > target.number()) {
      throw new BrokenArchiveException(base().key(), "is not the backup that the segments name");
    }
  }

  private ScratchReplica open(BaseRef base) throws IOException {
    Path file = directory.resolve("base");
    String masterKeyId = base.masterKeyId();
    SnapshotSource source =
        masterKeyId == null
            ? SnapshotSource.of(file)
            : new EncryptedBackup(file, BackupKey.of(keys.require(masterKeyId)));
    DurableFiles.deleteTree(directory);
    Files.createDirectory(directory);
    try {
      chain.download(base, file);
      return ScratchReplica.load(source.reportingTo(progress), directory, keys);
    } catch (BrokenSnapshotException e) {
      throw new BrokenArchiveException(base.key(), e.found(), e);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void apply(Chain.Stored stored) {
    Segment segment = stored.segment();
    String key = ArchiveKeys.segment(segment.number());
    if (last != null && !segment.previousHash().equals(last.hash())) {
      throw new BrokenArchiveException(key, "doesn't follow the segment before it");
    }
    if (segment.firstIndex() > appliedIndex + 1) {
      throw new BrokenArchiveException(
          key,
          "follows a hole: entries %d to %d are missing"
              .formatted(appliedIndex + 1, segment.firstIndex() - 1));
    }
    for (ArchivedEntry entry : segment.entries()) {
      if (entry.index() > appliedIndex) {
        apply(key, entry);
      }
    }
    last = stored;
  }

  private void apply(String key, ArchivedEntry entry) {
    applying = true;
    List<Reply> replies;
    try {
      replies = replica().apply(entry.entry());
    } catch (EncodingException
        | DecryptionException
        | LaterLevelException
        | BrokenInvariantException e) {
      throw new BrokenArchiveException(
          key, "can't be replayed at entry %d: %s".formatted(entry.index(), e.getMessage()), e);
    }
    if (!entry.matches(replies, secret)) {
      throw new BrokenArchiveException(
          key,
          "replays to other numbers than the cluster granted, at entry %d; use the version of Tidemark that the cluster ran"
              .formatted(entry.index()));
    }
    appliedIndex = entry.index();
    applying = false;
  }

  @Override
  public void close() {
    if (start != null) {
      start.replica().close();
    }
    start = null;
    last = null;
  }
}
