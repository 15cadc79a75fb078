package io.tidemark.replica.snapshot;

import io.tidemark.core.ReplicatedState;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills the live store from the newest snapshot, in either of its formats. */
public final class SnapshotLoader {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotLoader.class);

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final ReplicaDirectory directory;
  private final SnapshotStorage snapshots;
  private final LiveStore live;
  private final SnapshotSchedule schedule;
  private final MasterKeys masters;

  public SnapshotLoader(
      ReplicaDirectory directory,
      SnapshotStorage snapshots,
      LiveStore live,
      SnapshotSchedule schedule,
      MasterKeys masters) {
    this.masters = masters;
    this.directory = directory;
    this.snapshots = snapshots;
    this.live = live;
    this.schedule = schedule;
  }

  /** Replaces the live store. Without a snapshot, the new store holds the initial state. */
  public void load(String clusterId) throws IOException {
    Path snapshot = snapshots.latestFile();
    if (snapshot == null) {
      live.replace(store -> store.writeOnly(tables -> ReplicatedState.begin(tables, clusterId)));
      return;
    }
    Optional<String> manifestId = SnapshotFile.claimedManifest(snapshot);
    if (manifestId.isEmpty()) {
      try (ProgressReporter progress =
          ProgressReporter.start(
              PROGRESS_INTERVAL, line -> LOG.info("{}: {}", snapshot.getFileName(), line))) {
        SnapshotSource source = SnapshotSource.of(snapshot).reportingTo(progress);
        live.replace(store -> schedule.found(SnapshotFile.load(source, store)));
      }
    } else {
      if (!Files.exists(directory.checkpoints().resolve(Manifest.storedName(manifestId.get())))) {
        SnapshotFile.verifyWithoutKey(
            snapshot); // The damage may be in the snapshot's header instead.
      }
      SnapshotSource source = SnapshotSource.of(snapshot).withKeys(masters);
      live.replace(
          snapshots.checkpoints(),
          manifestId.get(),
          SnapshotFile.keyOf(source),
          store -> schedule.found(SnapshotFile.loadOntoCheckpoint(source, store)));
    }
  }

  /**
   * Replaces the live store with an encrypted copy at once. A new cluster does this before its
   * first entry, while the state is tiny and has no secrets.
   */
  public void encrypt(DataKey key) throws IOException {
    LiveStore.Candidate copy = live.prepare(key);
    Path file = copy.home().resolve("initial");
    live.read(view -> SnapshotFile.write(view, file));
    SnapshotFile.load(file, copy.store());
    Files.delete(file);
    copy.activate();
  }

  /** Returns whether the next start would load the history row by row, although it needn't. */
  public boolean needsMigration() {
    Path snapshot = snapshots.latestFile();
    try {
      return snapshot != null
          && live.use(store -> store instanceof HybridStore)
          && SnapshotFile.claimedManifest(snapshot).isEmpty();
    } catch (IOException e) {
      return false; // An installation has moved it away.
    }
  }
}
