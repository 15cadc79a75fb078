package io.tidemark.replica;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.value.TenantId;
import io.tidemark.replica.disk.CorruptionMarker;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Manifest;
import io.tidemark.store.HybridStore;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the whole history in the background, and halts the node if anything is corrupt. Most of it
 * is rarely read otherwise, so damage would stay unnoticed until the other copies are damaged too.
 * It also removes what purged tenants have left in the history's files.
 */
final class Scrubber {

  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** Leaves the CPU to a node that is starting. */
  private static final Duration FIRST_DELAY =
      Duration.ofSeconds(Long.getLong("tidemark.scrub.delay.seconds", 300));

  private static final Duration INTERVAL = Duration.ofDays(1);

  /** Pauses are this many times as long as the work before them. */
  private static final int PAUSE_FACTOR = 19;

  private final LiveStore live;
  private final SnapshotStorage snapshots;
  private final CorruptionMarker marker;
  private final FaultLatch faults;
  private final CountDownLatch closed = new CountDownLatch(1);
  private long resumedNanos;

  Scrubber(LiveStore live, SnapshotStorage snapshots, CorruptionMarker marker, FaultLatch faults) {
    this.marker = marker;
    this.live = live;
    this.snapshots = snapshots;
    this.faults = faults;
  }

  /**
   * Verifies everything at full speed if the previous process found corruption. Call it before the
   * node serves.
   *
   * @throws RuntimeException if the history is still corrupt
   */
  void verifyIfSuspect() throws IOException {
    if (marker.isSet()) {
      LOG.warn("verifying the whole history, because this node halted on corrupt data");
      verify(() -> true);
      marker.clear();
    }
  }

  void start() {
    faults.beforeHalt(this::remember);
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-scrub")
        .start(() -> {
          for (Duration delay = FIRST_DELAY; sleep(delay.toNanos()); delay = INTERVAL) {
            scrub();
          }
        });
  }

  private void remember(Fault fault) {
    try {
      if (fault.cause() == Fault.Cause.SNAPSHOT_BROKEN) {
        marker.set(fault.detail());
      }
    } catch (IOException e) {
      LOG.error("can't record the corruption; do not start this node on this data directory", e);
    }
  }

  void scrub() {
    resumedNanos = System.nanoTime();
    try {
      dropPurgedRows();
      verify(this::pause);
      LOG.debug("the scrub found no damage");
    } catch (BrokenSnapshotException | StoreFailedException e) {
      faults.halt(FaultLatch.causeOf(e), "the scrub failed: " + e.getMessage(), e);
    } catch (IOException e) {
      faults.halt(
          Fault.Cause.STORE_FAILED,
          "the scrub can't read the checkpoint: %s; check the disk".formatted(e),
          e);
    } catch (IllegalStateException e) {
      LOG.debug("the scrub ended because the replica was closed", e);
    }
  }

  private void dropPurgedRows() {
    for (TenantId tenant : live.read(PurgeRules::finished)) {
      if (live.use(store -> store instanceof HybridStore hybrid && hybrid.dropDeleted(tenant))) {
        LOG.info("the history's files were compacted after the purge of tenant {}", tenant);
      }
      if (!pause()) {
        return;
      }
    }
  }

  /** Verifies the checkpoint's files, and then the rows of the live store. */
  private void verify(BooleanSupplier proceed) throws IOException {
    verifyFiles(proceed);
    live.use(store -> {
      if (store instanceof HybridStore hybrid) {
        hybrid.verifyHistory(() -> live.isCurrent(store) && proceed.getAsBoolean());
      }
      return store;
    });
  }

  /**
   * Verifies one file at a time, each from the checkpoint that is then the newest. Keeping one
   * checkpoint throughout would also keep every file that compactions replace meanwhile.
   */
  private void verifyFiles(BooleanSupplier proceed) throws IOException {
    List<Manifest.Entry> files = new ArrayList<>();
    withNewestCheckpoint(manifest -> files.addAll(manifest.files()));
    for (Manifest.Entry file : files) {
      withNewestCheckpoint(manifest -> {
        if (manifest.files().contains(file)) {
          file.verify(snapshots.checkpoints().directory(), true);
        }
      });
      if (!proceed.getAsBoolean()) {
        return;
      }
    }
  }

  private interface ManifestTask {
    void run(Manifest manifest) throws IOException;
  }

  private void withNewestCheckpoint(ManifestTask task) throws IOException {
    try (SnapshotStorage.Pin pin = snapshots.pinLatest()) {
      if (pin != null && pin.manifestId().isPresent()) {
        task.run(Manifest.read(snapshots.checkpoints().directory(), pin.manifestId().get()));
      }
    }
  }

  /** Limits the scrub to a twentieth of one core. Returns false once the replica is closed. */
  private boolean pause() {
    boolean open = sleep((System.nanoTime() - resumedNanos) * PAUSE_FACTOR);
    resumedNanos = System.nanoTime();
    return open;
  }

  private boolean sleep(long nanos) {
    try {
      return !closed.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  void close() {
    closed.countDown();
  }
}
