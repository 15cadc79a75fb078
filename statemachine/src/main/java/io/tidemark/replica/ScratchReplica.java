package io.tidemark.replica;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.EntryReplay;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.snapshot.SnapshotWriter;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.HybridStore;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A backup in a temporary store, to which entries are applied without Raft. Not thread-safe. */
public final class ScratchReplica implements AutoCloseable {

  private final Store store;
  private final ReplicaDirectory home;
  private final MasterKeys masters;
  private final EntryReplay replay;

  private ScratchReplica(Store store, ReplicaDirectory home, MasterKeys masters) {
    this.store = store;
    this.home = home;
    this.masters = masters;
    this.replay = new EntryReplay(masters);
  }

  /**
   * Loads a backup. If there is a master key, the store is encrypted even if the backup is not,
   * because later entries may be.
   *
   * @param directory the caller deletes it afterwards
   * @throws BrokenSnapshotException if the backup is invalid
   */
  public static ScratchReplica load(SnapshotSource backup, Path directory, MasterKeys masters)
      throws IOException {
    return open(directory, masters, store -> SnapshotFile.load(backup.workingIn(directory), store));
  }

  /** Like {@link #load}, with the state before a cluster's first entry. */
  static ScratchReplica begin(String clusterId, Path directory, MasterKeys masters)
      throws IOException {
    return open(
        directory,
        masters,
        store -> store.writeOnly(tables -> ReplicatedState.begin(tables, clusterId)));
  }

  private static ScratchReplica open(Path directory, MasterKeys masters, Consumer<Store> fill)
      throws IOException {
    ReplicaDirectory home = new ReplicaDirectory(directory);
    Store store =
        HybridStore.openEmpty(
            Files.createDirectories(home.live()),
            LmdbStore.mapBytesFor(ClusterRecord.ROWS_MAX_DEFAULT),
            masters.all().stream().findFirst().map(DataKey::generate).orElse(null));
    try {
      fill.accept(store);
      return new ScratchReplica(store, home, masters);
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  public List<Reply> apply(AppliedEntry entry) {
    return store.write(tables -> replay.apply(tables, entry));
  }

  public <R> R read(Function<? super View, R> query) {
    return store.read(query);
  }

  public void change(Consumer<Tables> change) {
    store.writeOnly(change);
  }

  /** Returns the current state, which can be written until the next call. */
  public LogicalBackup backup(Progress progress) throws IOException {
    DurableFiles.deleteTree(home.checkpoints());
    Path file = Files.createDirectories(home.snapshots()).resolve("snapshot");
    progress.begin("taking a snapshot", Progress.UNKNOWN);
    SnapshotWriter.write(
        store, HybridStore.keyOf(store), file, new CheckpointStorage(home.checkpoints()));
    return SnapshotExport.of(
        SnapshotSource.of(file).withKeys(masters).workingIn(home.root()).reportingTo(progress));
  }

  @Override
  public void close() {
    store.close();
  }
}
