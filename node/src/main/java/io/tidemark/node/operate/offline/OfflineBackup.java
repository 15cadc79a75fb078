package io.tidemark.node.operate.offline;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EncodingException;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.RaftStorageFiles;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StoppedDirectory;
import io.tidemark.node.recovery.archive.restore.WorkDirectory;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.replica.ScratchReplica;
import io.tidemark.replica.StoppedReplica;
import io.tidemark.replica.apply.EntryReplay;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replays a stopped node's snapshot and log into a plain backup. Use an instance once.
 *
 * <ol>
 *   <li>The backup is a state that the cluster has committed; see {@link StoppedReplica}.
 *   <li>It is never exact, because other nodes may have gone on.
 *   <li>The data directory is only read, and the file appears only once it is verified.
 * </ol>
 */
public final class OfflineBackup {
  private final MasterKeys keys;
  private final @Nullable BackupKey encryptTo;
  private final boolean plaintext;
  private final boolean untilDamage;
  private final Progress progress;
  private final List<String> warnings = new ArrayList<>();

  /**
   * What was saved, and what was left out.
   *
   * @param masterKeyId the master key that encrypts the file, if one does
   */
  public record Report(
      SnapshotContent content,
      @Nullable String masterKeyId,
      long unconfirmedEntries,
      UnconfirmedDocuments unconfirmed,
      List<String> warnings) {}

  /**
   * @param encryptTo encrypts the file instead of the cluster's master key
   * @param plaintext whether the master key is left unused even without {@code encryptTo}
   * @param untilDamage whether damage in the log ends the replay instead of failing it
   */
  public OfflineBackup(
      MasterKeys keys,
      @Nullable BackupKey encryptTo,
      boolean plaintext,
      boolean untilDamage,
      Progress progress) {
    this.keys = keys;
    this.encryptTo = encryptTo;
    this.plaintext = plaintext;
    this.untilDamage = untilDamage;
    this.progress = progress;
  }

  /**
   * Replaces the file atomically. Temporary files are kept beside it.
   *
   * @throws StartRefusedException if the node is running
   * @throws io.tidemark.crypto.MissingKeyException if the directory needs another master key
   */
  public Report save(Path dataDir, Path file) throws IOException, StartRefusedException {
    try (StoppedDirectory directory = StoppedDirectory.open(dataDir)) {
      Path parent = parentOutside(dataDir, file);
      try (WorkDirectory work = WorkDirectory.createIn(parent)) {
        Path written = work.path().resolve("backup");
        Report report = replay(directory, work.path().resolve("replica"), written);
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.fsyncDirectory(parent);
        return report;
      }
    } catch (EncodingException
        | DecryptionException
        | LaterLevelException
        | BrokenInvariantException e) {
      throw new IOException(
          "the log can't be replayed: %s; use the version of Tidemark that the node ran"
              .formatted(e.getMessage()),
          e);
    }
  }

  private static Path parentOutside(Path dataDir, Path file) throws IOException {
    Path parent = file.toAbsolutePath().getParent();
    if (parent == null || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new IOException(file + " is not a regular file");
    }
    if (Files.exists(parent) && parent.toRealPath().startsWith(dataDir.toRealPath())) {
      throw new IOException(file + " is inside the data directory; save it elsewhere");
    }
    return parent;
  }

  private Report replay(StoppedDirectory directory, Path work, Path file) throws IOException {
    String clusterId = directory.identity().clusterId();
    ReplicaDirectory home = new ReplicaDirectory(directory.replica());
    Path log = new RaftStorageFiles(directory.raft(), home.root(), clusterId).current();
    StoppedReplica stopped = new StoppedReplica(home, log, warnings::add);
    if (Files.exists(home.conflictMarker())) {
      warnings.add(
          "this cluster was fenced, rolled back or cloned. If another cluster has issued IDs in its"
              + " place, restore that one instead: this backup may give the same numbers to other"
              + " documents");
    }
    try (ScratchReplica replica = stopped.load(clusterId, work, keys, progress)) {
      StoppedReplica.Extent extent = applyConfirmed(directory, stopped, replica);
      MasterKey master = plaintext || encryptTo != null ? null : masterKey(stopped, replica);
      SnapshotContent content =
          write(replica, file, master == null ? encryptTo : BackupKey.of(master));
      UnconfirmedDocuments unconfirmed = applyUnconfirmed(stopped, replica, extent);
      return new Report(
          content,
          master == null ? null : master.id(),
          extent.lastIndex() - extent.confirmedIndex(),
          unconfirmed,
          List.copyOf(warnings));
    }
  }

  private StoppedReplica.Extent applyConfirmed(
      StoppedDirectory directory, StoppedReplica stopped, ScratchReplica replica)
      throws IOException {
    Identity identity = directory.identity();
    ClusterRecord loaded = replica.read(View::cluster);
    if (!loaded.clusterId().equals(identity.clusterId())) {
      throw new IOException(
          "the directory belongs to cluster %s, but its snapshot to cluster %s"
              .formatted(identity.clusterId(), loaded.clusterId()));
    }
    progress.begin("replaying the log", Progress.UNKNOWN);
    StoppedReplica.Extent extent = stopped.scan(loaded, identity.node(), commitIndex(directory));
    if (extent.confirmedIndex() < 0) {
      warnings.addFirst(
          "the directory has no snapshot, and no committed log from the first entry on");
      throw new IOException(String.join("; ", warnings));
    }
    if (extent.damaged() && !untilDamage) {
      throw new IOException(
          "%s. Use another node's directory, or give --until-damage to save this one up to entry %d"
              .formatted(String.join("; ", warnings), extent.confirmedIndex()));
    }
    stopped.forEach(loaded.applied().index() + 1, extent.confirmedIndex(), replica::apply);
    return extent;
  }

  /** Other members' indexes say nothing about which entries this node has. */
  private long commitIndex(StoppedDirectory directory) {
    try {
      return PeerProgressStore.open(directory.peerProgress())
          .of(directory.identity().node())
          .heldIndex();
    } catch (IOException e) {
      warnings.add("the node's commit index can't be read: " + e.getMessage());
      return -1;
    }
  }

  /** A restored cluster's state has no key until its first command. */
  private @Nullable MasterKey masterKey(StoppedReplica stopped, ScratchReplica replica)
      throws IOException {
    Optional<WrappedKey> ofSnapshot = stopped.snapshotKey();
    return replica
        .read(view -> Optional.ofNullable(EncryptionRecord.of(view)))
        .map(EncryptionRecord::key)
        .or(() -> ofSnapshot)
        .map(key -> keys.require(key.masterKeyId()))
        .orElse(null);
  }

  private SnapshotContent write(ScratchReplica replica, Path file, @Nullable BackupKey key)
      throws IOException {
    try (LogicalBackup backup = replica.backup(progress)) {
      SnapshotFile.write(backup, file, key == null ? Sealing.NONE : EncryptedBackup.to(key));
    }
    SnapshotSource source = key == null ? SnapshotSource.of(file) : new EncryptedBackup(file, key);
    return SnapshotFile.inspect(source.reportingTo(progress));
  }

  private UnconfirmedDocuments applyUnconfirmed(
      StoppedReplica stopped, ScratchReplica replica, StoppedReplica.Extent extent)
      throws IOException {
    progress.begin("listing unconfirmed documents", Progress.UNKNOWN);
    UnconfirmedDocuments documents = new UnconfirmedDocuments();
    EntryReplay decoder = new EntryReplay(keys);
    try {
      stopped.forEach(
          extent.confirmedIndex() + 1,
          extent.lastIndex(),
          entry -> {
            List<Envelope> commands = decoder.commandsOf(entry);
            List<Reply> replies = replica.apply(entry);
            for (int i = 0; i < commands.size(); i++) {
              Envelope command = commands.get(i);
              Outcome outcome = replies.get(i).outcome();
              replica.read(view -> documents.of(view, command, outcome)).forEach(documents::add);
            }
          });
    } catch (RuntimeException e) {
      // This may be the entry that halted the other nodes, and the backup doesn't need it.
      warnings.add("the list of unconfirmed documents is incomplete: " + Causes.message(e));
    }
    return documents;
  }
}
