package io.tidemark.core.restore;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.UnusedSequences;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.window.WindowCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the state in a backup into the state of a new cluster. The original cluster may have kept
 * running after the backup, so everything that it could have issued within the given bounds is
 * skipped. The result depends only on the state and the bounds, so every new node computes the same
 * one.
 *
 * <ol>
 *   <li>Every high-water mark advances by {@code valuesMax} values, or to the end of its line.
 *       {@link RestoreHistory} has the exceptions for single namespaces.
 *   <li>A line that is missing from the backup skips as many values: see {@link EpochFloor}. All
 *       {@code neverIssued} assertions are cleared.
 *   <li>Every sequence in the backup is frozen, even an unused one, because the original cluster
 *       may have used it since, also under another rule: see {@link UnusedSequences}.
 *   <li>Incarnation and namespace numbers continue after all that may have been assigned.
 *   <li>No snowflake gets a timestamp that may have been in a window of the original cluster.
 *   <li>All keys are deleted ({@link AccessRestoration}), and open transactions wait for a manual
 *       decision ({@link TransactionRestoration}).
 *   <li>Requests that the original cluster may have answered are held: see {@link RestoreHistory}.
 *   <li>Skipped values are recorded as gaps, with their cause.
 *   <li>The secret and the lineage are kept, and with them the permutations. Different ones could
 *       map a new value to an old ID.
 * </ol>
 *
 * @param clusterId the id of the new cluster
 * @param valuesMax how many values any one line may have advanced after the backup
 * @param incarnationsMax how many processes may have registered after the backup, plus the numbers
 *     that earlier restores of it skipped; otherwise two clusters of one lineage would share
 *     numbers
 * @param rootKey the new cluster's only key; null for none
 */
public record Restoration(
    String clusterId,
    long valuesMax,
    long incarnationsMax,
    Cutoff cutoff,
    @Nullable RootKey rootKey,
    NamespaceBounds namespaces)
    implements Fork {

  /**
   * When the original cluster stopped.
   *
   * @param millis the Unix time by which the original cluster had stopped permanently
   * @param clockErrorMillisMax how far the original cluster's replicated time may have been ahead
   *     of {@code millis}
   */
  public record Cutoff(long millis, long clockErrorMillisMax) {

    /** Returns how long it may have run after the backup, in its replicated time, rounded up. */
    public long ageSeconds(ClusterRecord backup) {
      long ageMillis = Math.max(0, millis - backup.replicatedTimeMillis()) + clockErrorMillisMax;
      return Math.ceilDiv(ageMillis, 1_000);
    }
  }

  /**
   * What differs between namespaces. With anything, the new cluster is at least at feature level 6.
   *
   * @param bounds replace {@code valuesMax} for the namespaces that they match
   * @param holds the gapless sequences that are held although {@code noHolds} matches them
   * @param noHolds the namespaces that continue without a hold. Unless that is all of them, the new
   *     cluster is at feature level 13
   * @param earlyMillisMax the longest {@code early} of a namespace that was created, or first used,
   *     after the backup
   */
  public record NamespaceBounds(
      List<RestoreHistory.Bound> bounds,
      List<NamespacePattern> holds,
      List<NamespacePattern> noHolds,
      long earlyMillisMax) {

    /** Raises every sequence alike, and holds nothing. */
    public static final NamespaceBounds NONE =
        new NamespaceBounds(List.of(), List.of(), List.of(NamespacePattern.ALL), 0);

    public NamespaceBounds {
      bounds = List.copyOf(bounds);
      holds = List.copyOf(holds);
      noHolds = List.copyOf(noHolds);
    }
  }

  /** The initial log position of the new cluster. No real entry has it. */
  public static final LogPosition BEGIN = new LogPosition(0, 0);

  /** More namespaces than a cluster can ever have had, since each keeps a row. */
  static final long NAMESPACE_NUMBERS_SKIPPED = 1L << 32;

  /**
   * @throws IllegalArgumentException if a bound is negative
   */
  public Restoration {
    if (valuesMax < 0
        || incarnationsMax < 0
        || cutoff.millis() < 0
        || cutoff.clockErrorMillisMax() < 0
        || namespaces.earlyMillisMax() < 0
        || namespaces.bounds().stream().anyMatch(bound -> bound.values() < 0)) {
      throw new IllegalArgumentException("a bound is negative");
    }
  }

  /** Returns the backup's history of restores, followed by this one. */
  public RestoreHistory history(View backup) {
    ClusterRecord cluster = backup.cluster();
    return RestoreHistory.of(backup)
        .then(
            new RestoreHistory.Restore(
                cluster.epoch() + 1,
                valuesMax,
                floorMillis(cluster),
                cluster.nextNamespaceNumber(),
                namespaces.earlyMillisMax(),
                namespaces.bounds(),
                namespaces.holds(),
                namespaces.noHolds()));
  }

  /**
   * Returns whether the cluster has a replicated time and a secret, which a restore needs. Without
   * the secret, opaque sequences would be permuted differently. A serving cluster has both.
   */
  public static boolean canBeRestored(ClusterRecord cluster) {
    return cluster.secret() != null && cluster.replicatedTimeMillis() > 0;
  }

  /** Returns why no kind of restore can use the backup and what to do, or null. */
  public static @Nullable String whyUnusable(ClusterRecord backup) {
    if (backup.featureLevel() > FeatureLevel.LATEST) {
      return "the backup is at feature level %d, this version knows %d; restore it with a later version"
          .formatted(backup.featureLevel(), FeatureLevel.LATEST);
    }
    if (!canBeRestored(backup)) {
      return "the backup was taken before its cluster had served anything; form a new cluster, or"
          + " take a later backup";
    }
    return null;
  }

  /** Returns why the backup can't be restored within these bounds and what to do, or null. */
  public @Nullable String refusal(ClusterRecord backup) {
    String unusable = whyUnusable(backup);
    if (unusable != null) {
      return unusable;
    }
    if (backup.replicatedTimeMillis() - cutoff.millis() > cutoff.clockErrorMillisMax()) {
      return "the backup is of %s, which is after %s by this machine's clock; set the clock right"
          .formatted(
              Instant.ofEpochMilli(backup.replicatedTimeMillis()),
              Instant.ofEpochMilli(cutoff.millis()));
    }
    long left = IncarnationNumber.MAX - backup.nextIncarnation() + 1;
    if (incarnationsMax >= left) {
      return "of %d incarnation numbers %d are left, and the restore would pass over %d; if fewer processes were started since the backup, and it was not restored before, say how many with --incarnations-at-most"
          .formatted(IncarnationNumber.MAX, left, incarnationsMax);
    }
    return null;
  }

  @Override
  public void applyTo(Tables tables) {
    ClusterRecord backup = tables.cluster();
    String refusal = refusal(backup);
    if (refusal != null) {
      throw new IllegalStateException(refusal);
    }
    String lockedOut = AccessRestoration.refusal(tables, rootKey);
    if (lockedOut != null) {
      throw new IllegalStateException(lockedOut);
    }
    AccessRestoration.applyTo(tables, rootKey, recordedMillis(tables));
    TransactionRestoration.applyTo(tables);
    dropPendingRetentions(tables);
    PurgeRules.restore(tables);
    TimeStepRecord.restore(tables);
    EncryptionRules.clear(tables);
    ArchiveRules.restore(tables);
    EpochFloor floor = backup.floor().raised(valuesMax, floorMillis(backup));
    RestoreHistory history = history(tables);
    List<NamespaceKey> unused = UnusedSequences.in(tables);
    unused.forEach(key -> tables.table(UnusedSequences.TABLE).put(key, backup.epoch() + 1));
    boolean byNamespace =
        !namespaces.equals(NamespaceBounds.NONE)
            || !unused.isEmpty()
            || history.restores().size() > 1;
    if (byNamespace) {
      tables.table(RestoreHistory.TABLE).put(OneRow.KEY, history);
    }
    long begun = new LineRestoration(tables, history, recordedMillis(tables)).apply();
    int level =
        Math.max(
            backup.featureLevel(),
            byNamespace ? FeatureLevel.RESTORE_BY_NAMESPACE : FeatureLevel.FLOOR);
    if (!unused.isEmpty()) {
      level = Math.max(level, FeatureLevel.UNUSED_SEQUENCES);
    }
    if (byNamespace && !backup.floor().equals(EpochFloor.NONE)) {
      level = Math.max(level, FeatureLevel.LOST_LINE_STARTS);
    }
    if (!namespaces.noHolds().equals(NamespaceBounds.NONE.noHolds())) {
      level = Math.max(level, FeatureLevel.DEFAULT_HOLDS);
    }
    ClusterRecord restored = restored(backup, floor, backup.rows() + unused.size() + begun, level);
    Transition transition = new Transition(restored, tables);
    EventRules.restored(transition, backup, cutoff.millis());
    transition.finish(restored.applied());
  }

  /** A shorter retention may have been a mistake that was taken back after the backup. */
  private static void dropPendingRetentions(Tables tables) {
    long backupMillis = tables.cluster().replicatedTimeMillis();
    Table<NamespaceKey, NamespaceRecord> namespaces = tables.table(NamespaceRecord.TABLE);
    List<NamespaceRecord> shortened = new ArrayList<>();
    namespaces.scanAll(
        (_, row) -> row.formerRetention().equals(FormerRetention.NONE) || shortened.add(row));
    for (NamespaceRecord row : shortened) {
      if (row.formerRetention().isInForce(tables, backupMillis)) {
        namespaces.put(row.key(), row.withFormerRetention());
      }
    }
  }

  private ClusterRecord restored(ClusterRecord backup, EpochFloor floor, long rows, int level) {
    return new ClusterRecord(
        clusterId,
        backup.epoch() + 1,
        level,
        BEGIN,
        backup.replicatedTimeMillis(),
        backup.nextIncarnation() + incarnationsMax,
        backup.nextNamespaceNumber() + NAMESPACE_NUMBERS_SKIPPED,
        rows,
        backup.rowsMax(),
        Membership.NOTHING,
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        backup.secret(),
        backup.lineage(),
        floor);
  }

  /**
   * Returns a time after which no window of the original cluster ended, and no period that it
   * opened started. Both are limited in how far they may run ahead of replicated time.
   *
   * @return the Unix time in milliseconds from which worker numbers may be used
   */
  public long floorMillis(ClusterRecord backup) {
    return Math.max(cutoff.millis(), backup.replicatedTimeMillis())
        + cutoff.clockErrorMillisMax()
        + Math.max(WindowCommand.WINDOW_AHEAD_MILLIS_MAX, LineCommand.PERIOD_AHEAD_MILLIS_MAX);
  }

  /**
   * Returns the timestamp for the restore's records. From level 6 on, it matches the restore's
   * event.
   */
  private long recordedMillis(Tables tables) {
    ClusterRecord backup = tables.cluster();
    return backup.featureLevel() >= FeatureLevel.ENTRY_CLOCKS
        ? Math.max(cutoff.millis(), EventHead.of(tables).timeMillis())
        : backup.replicatedTimeMillis();
  }
}
