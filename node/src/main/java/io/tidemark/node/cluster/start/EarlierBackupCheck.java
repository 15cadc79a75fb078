package io.tidemark.node.cluster.start;

import io.tidemark.node.config.BackupSchedule;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.recovery.backup.BackupRetention;
import io.tidemark.node.support.schedule.BlockingIo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an empty node from forming a cluster if it has saved backups of an earlier one. A cluster
 * needs all its founders, so one founder's backups are enough. Not thread-safe.
 */
final class EarlierBackupCheck {

  private static final int WAIT_SECONDS_MAX = 10;

  private final NodeConfig config;

  /**
   * Repeated only if it fails. So a hung directory blocks only one thread, and a waiting node forms
   * no cluster when someone moves its backups to restore them.
   */
  private @Nullable FutureTask<Optional<Path>> search;

  EarlierBackupCheck(NodeConfig config) {
    this.config = config;
  }

  /**
   * Returns why the node must wait instead of forming a cluster.
   *
   * @throws StartRefusedException if there is a backup, unless the node would join its members by
   *     itself when they return
   */
  Optional<String> reasonToWait() throws StartRefusedException, InterruptedException {
    BackupSchedule schedule = config.backup();
    if (schedule == null) {
      return Optional.empty();
    }
    Path directory = schedule.directory();
    if (search == null) {
      search = new FutureTask<>(() -> BackupRetention.latestOfAnyCluster(directory, config.name()));
      BlockingIo.THREADS.execute(search);
    }
    try {
      Optional<String> refusal = search.get(WAIT_SECONDS_MAX, TimeUnit.SECONDS).map(this::refusal);
      if (refusal.isPresent() && !config.joinsAutomatically()) {
        throw new StartRefusedException(StartRefusedException.Kind.CONFLICT, refusal.get());
      }
      return refusal;
    } catch (ExecutionException e) {
      search = null;
      return Optional.of(unreadable(directory, String.valueOf(e.getCause())));
    } catch (TimeoutException e) {
      return Optional.of(unreadable(directory, "it doesn't respond"));
    }
  }

  private String unreadable(Path directory, String cause) {
    return "node %s forms no cluster until it has seen that %s has none of its backups: %s; make that directory readable, or correct backup.dir"
        .formatted(config.name(), directory, cause);
  }

  private String refusal(Path backup) {
    return "data directory %1$s is empty, but node %2$s has saved the backup %3$s, whose IDs a new cluster would issue again. Check that data_dir is correct and its volume is mounted. If a majority of the members have their data, start them%4$s. If the cluster is lost, restore its newest backup: tidemark snapshot restore %3$s --config FILE --raise-by N --old-cluster-stopped (see its --help). To start afresh, which repeats IDs, move this node's backups out of %5$s and start it again"
        .formatted(
            config.dataDir(),
            config.name(),
            backup,
            config.joinsAutomatically() ? "" : ", and this node with --join existing",
            backup.getParent());
  }
}
