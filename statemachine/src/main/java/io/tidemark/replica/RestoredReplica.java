package io.tidemark.replica;

import io.tidemark.core.restore.Fork;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.state.Store;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.snapshot.SnapshotWriter;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the files of a replica that starts from a backup: a snapshot, after which the log begins,
 * and a durability marker that records it. Raft's own storage is created as for a new cluster.
 */
public final class RestoredReplica {

  private RestoredReplica() {}

  /**
   * Writes the files durably. The same backup and restoration always produce the same rows.
   *
   * @param backup read as a stream, so no plaintext copy of an encrypted backup is made
   * @param checksum the checksum of the backup that the restoration was prepared for
   * @param directory the replica's own directory, which must be empty
   * @param stores opens a temporary store in which the state is modified
   * @param master encrypts the files; null to leave them in clear
   * @return the summary of those rows as a logical snapshot, which is the same on every node
   * @throws io.tidemark.snapshot.BrokenSnapshotException if the backup is invalid
   * @throws IOException if the disk fails, or the backup has changed in the meantime
   */
  public static SnapshotSummary write(
      SnapshotSource backup,
      String checksum,
      Fork restoration,
      Path directory,
      StoreFactory stores,
      @Nullable MasterKey master)
      throws IOException {
    ReplicaDirectory home = new ReplicaDirectory(directory);
    Files.createDirectories(home.snapshots());
    Files.createDirectories(home.live());
    Path file = home.snapshots().resolve(SnapshotStorage.nameOf(Restoration.BEGIN));
    Progress progress = backup.progress();
    DataKey key = master == null ? null : DataKey.generate(master);
    try (Store store =
        key == null ? stores.openEmpty(home.live()) : stores.openEncrypted(home.live(), key)) {
      if (!SnapshotFile.load(backup.workingIn(home.live()), store).checksum().equals(checksum)) {
        throw new IOException("%s was changed while it was restored".formatted(backup.file()));
      }
      if (restoration instanceof Restoration) {
        progress.begin("raising the sequences", Progress.UNKNOWN);
      }
      store.writeOnly(restoration::applyTo);
      progress.begin("writing the snapshot", Progress.UNKNOWN);
      SnapshotWriter.write(store, key, file, new CheckpointStorage(home.checkpoints()));
    }
    // Reading the files back verifies that the node can start from them.
    SnapshotSource written =
        SnapshotSource.of(file)
            .withKeys(master == null ? MasterKeys.NONE : () -> List.of(master))
            .workingIn(home.live())
            .reportingTo(progress);
    SnapshotSummary state = SnapshotExport.of(written).writeTo(OutputStream.nullOutputStream());
    DurableFiles.deleteTree(home.live());
    DurabilityMarkerFile.open(home.durabilityMarker())
        .begin(DurabilityMarker.empty(restoration.clusterId()).withSnapshot(Restoration.BEGIN));
    DurableFiles.fsyncDirectory(home.root());
    return state;
  }
}
