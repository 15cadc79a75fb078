package io.tidemark.node;

import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.cluster.member.RaftMember;
import io.tidemark.node.cluster.peer.UpgradeState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.process.ClockWatch;
import io.tidemark.node.cluster.process.DiskSpace;
import io.tidemark.node.cluster.process.HistoryComparison;
import io.tidemark.node.cluster.process.LiveStores;
import io.tidemark.node.cluster.start.FormationRecord;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.operate.encryption.MasterKeySource;
import io.tidemark.node.support.schedule.BackgroundRead;
import io.tidemark.node.support.schedule.Recurring;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a member's clock, history, disk and migration. Peers get the latest results. Thread-safe.
 */
final class PeriodicChecks {

  private static final Logger LOG = LoggerFactory.getLogger(PeriodicChecks.class);

  private static final long CLOCK_MILLIS = 10_000;
  private static final long DISK_MILLIS = 5_000;
  private static final Duration DISK_WAIT_MAX = Duration.ofSeconds(1);
  private static final long MIGRATION_MILLIS = 1_000;
  private static final long UNUSED_KEY_MILLIS = 1_000;

  private final NodeConfig config;
  private final LiveStores stores;
  private final HistoryComparison history;
  private final MasterKeySource keySource;
  private volatile DiskSpace disk = DiskSpace.UNKNOWN;
  private volatile @Nullable String recordFault;
  private volatile boolean recorded;
  private volatile boolean migrated;
  private volatile boolean keyUseChecked;

  PeriodicChecks(
      NodeConfig config, LiveStores stores, HistoryComparison history, MasterKeySource keySource) {
    this.config = config;
    this.stores = stores;
    this.history = history;
    this.keySource = keySource;
  }

  /** Schedules the checks; they end with the executor. */
  void start(
      ScheduledExecutorService executor,
      RaftMember member,
      ClockWatch clock,
      BooleanSupplier ready) {
    Recurring.run(
        executor,
        "compare the clock and the history",
        CLOCK_MILLIS,
        () -> history.compare(clock.poll()));
    BackgroundRead<DiskSpace> space =
        new BackgroundRead<>(
            "the free space of " + config.dataDir(),
            disk,
            DISK_WAIT_MAX,
            () -> DiskSpace.of(config.dataDir(), stores));
    Recurring.run(executor, "check disk usage", DISK_MILLIS, () -> disk = space.get());
    BackgroundRead<Optional<String>> record =
        new BackgroundRead<>(
            "the record of the cluster", Optional.empty(), DISK_WAIT_MAX, () -> keepRecord(member));
    Recurring.run(
        executor,
        "record the cluster",
        DISK_MILLIS,
        () -> recordFault = record.get().or(member::recordFault).orElse(null));
    Recurring.run(executor, "check the migration", MIGRATION_MILLIS, () -> checkMigration(member));
    Recurring.run(
        executor,
        "check that the master key is used",
        UNUSED_KEY_MILLIS,
        () -> warnOfUnusedKey(member, ready));
  }

  Vitals vitals(boolean draining) {
    DiskSpace known = disk;
    return new Vitals(
        draining,
        known.diskUsableBytes(),
        known.diskTotalBytes(),
        known.mapUsedBytes(),
        known.mapBytes(),
        /* tls= */ null,
        history.report(),
        new UpgradeState(FeatureLevel.LATEST, config.upgrade() == UpgradeMode.MANUAL, migrated),
        config.zones(),
        config.formsAlone(),
        recordFault);
  }

  /** Tries until it succeeds: a disk may get space, or a reconciler may write the file. */
  private Optional<String> keepRecord(RaftMember member) {
    Optional<String> fault =
        recorded ? Optional.empty() : new FormationRecord(config).keep(member.clusterId());
    recorded = fault.isEmpty();
    return fault;
  }

  private void checkMigration(RaftMember member) {
    if (!migrated
        && member.read(view -> view.cluster().featureLevel()) >= FeatureLevel.CHECKPOINTS) {
      migrated = !member.files().hasLogicalSnapshot();
    }
  }

  /** Warns once, after the node has caught up: an earlier state may predate the encryption. */
  private void warnOfUnusedKey(RaftMember member, BooleanSupplier ready) {
    if (keyUseChecked || keySource.all().isEmpty() || !ready.getAsBoolean()) {
      return;
    }
    keyUseChecked = true;
    if (member.read(view -> EncryptionRecord.of(view) == null)) {
      LOG.warn(
          "node {} has a master key, but the cluster's data is not encrypted; once all nodes have"
              + " the key, run: tidemark encryption enable",
          config.name());
    }
  }
}
