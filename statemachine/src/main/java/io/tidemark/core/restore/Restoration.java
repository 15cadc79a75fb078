package io.tidemark.core.restore;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.LineStarts;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the state of a new cluster of the state in a backup. The cluster of the backup may have
 * gone on; all that it can have given away within the bounds told here is passed over. A pure
 * function of state and bounds, so every node of the new cluster computes the same one.
 *
 * <ol>
 *   <li>Every mark of the backup rises by {@code valuesMax} values of its line, or to the line's
 *       end.
 *   <li>A line that the backup never saw begins as much later: the {@link EpochFloor}. Nobody's
 *       word that a name is new outlives a restore.
 *   <li>No sequence of the backup may change its rule any more, whether it was used by then or not:
 *       the cluster of the backup may have used it since.
 *   <li>Incarnation and namespace numbers go on behind what can have been taken.
 *   <li>No snowflake is stamped with a time that can have lain in a window of the old cluster.
 *   <li>All keys end, as {@link AccessRestoration} says, and nobody but a person ends an open
 *       transaction, as {@link TransactionRestoration} says.
 *   <li>Values that are passed over are on record as a gap, with their cause.
 *   <li>Secret and lineage stay, so that permutations do: under others, a new value could be
 *       printed as an old one.
 * </ol>
 *
 * @param clusterId of the new cluster
 * @param valuesMax by how many values the mark of any one line can have risen after the backup
 * @param incarnationsMax how many processes can have registered after the backup, and how many
 *     numbers earlier restores of it passed over: otherwise two clusters of one lineage count the
 *     same numbers
 * @param restoredMillis Unix time at which the cluster of the backup had stopped for good
 * @param clockErrorMillisMax by how much replicated time of the cluster of the backup can have been
 *     ahead of {@code restoredMillis}
 * @param rootKey the one key that the new cluster begins with; null for none
 */
public record Restoration(
    String clusterId,
    long valuesMax,
    long incarnationsMax,
    long restoredMillis,
    long clockErrorMillisMax,
    @Nullable RootKey rootKey) {

  /** Where the log of the new cluster begins: behind an entry that never was. */
  public static final LogPosition BEGIN = new LogPosition(0, 0);

  /** More namespaces than a cluster can ever have had: a row is kept of each. */
  static final long NAMESPACE_NUMBERS_SKIPPED = 1L << 32;

  private static final int LINES_AT_ONCE_MAX = 10_000;
  private static final TenantId LOWEST_TENANT = new TenantId("0");

  /**
   * @throws IllegalArgumentException if a bound is negative
   */
  public Restoration {
    if (valuesMax < 0 || incarnationsMax < 0 || restoredMillis < 0 || clockErrorMillisMax < 0) {
      throw new IllegalArgumentException("a bound is negative");
    }
  }

  /** A restore of a cluster that had no access control. */
  public Restoration(
      String clusterId,
      long valuesMax,
      long incarnationsMax,
      long restoredMillis,
      long clockErrorMillisMax) {
    this(clusterId, valuesMax, incarnationsMax, restoredMillis, clockErrorMillisMax, null);
  }

  /**
   * How long the cluster of the backup can have gone on, by its own time.
   *
   * @param backup its record
   */
  public long ageMillis(ClusterRecord backup) {
    return Math.max(0, restoredMillis - backup.replicatedTimeMillis()) + clockErrorMillisMax;
  }

  /**
   * Whether the cluster has what a restore needs: the secret, without which opaque sequences would
   * be permuted in another way, and a time. It has both once its nodes serve.
   */
  public static boolean canBeRestored(ClusterRecord cluster) {
    return cluster.secret() != null && cluster.replicatedTimeMillis() > 0;
  }

  /** Why the backup can't be restored within these bounds, with the way out; null if it can. */
  public @Nullable String refusal(ClusterRecord backup) {
    if (backup.featureLevel() > FeatureLevel.LATEST) {
      return "the backup is at feature level %d, this version knows %d; restore it with a later version"
          .formatted(backup.featureLevel(), FeatureLevel.LATEST);
    }
    if (!canBeRestored(backup)) {
      return "the backup was taken before its cluster had served anything; form a new cluster, or"
          + " take a later backup";
    }
    if (backup.replicatedTimeMillis() - restoredMillis > clockErrorMillisMax) {
      return "the backup is of %s, which is after %s by this machine's clock; set the clock right"
          .formatted(
              Instant.ofEpochMilli(backup.replicatedTimeMillis()),
              Instant.ofEpochMilli(restoredMillis));
    }
    long left = IncarnationNumber.MAX - backup.nextIncarnation() + 1;
    if (incarnationsMax >= left) {
      return "of %d incarnation numbers %d are left, and the restore would pass over %d; if fewer processes were started since the backup, and it was not restored before, say how many with --incarnations-at-most"
          .formatted(IncarnationNumber.MAX, left, incarnationsMax);
    }
    return null;
  }

  /**
   * Changes the tables that hold the backup's state into the new cluster's.
   *
   * @throws IllegalStateException if the backup is refused
   */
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
    raiseLines(tables);
    EpochFloor floor = backup.floor().raised(valuesMax, floorMillis(backup));
    long begun = freezeSequences(tables, floor);
    ClusterRecord restored = restored(backup, floor, backup.rows() + begun);
    Transition transition = new Transition(restored, tables);
    EventRules.restored(transition, backup, restoredMillis);
    transition.finish(restored.applied());
  }

  private ClusterRecord restored(ClusterRecord backup, EpochFloor floor, long rows) {
    return new ClusterRecord(
        clusterId,
        backup.epoch() + 1,
        Math.max(backup.featureLevel(), FeatureLevel.FLOOR),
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
   * No window of the old cluster ended later, and no period that it opened began later: both lie at
   * most so far ahead of replicated time.
   *
   * @return Unix time in milliseconds, from which on worker numbers may be used
   */
  public long floorMillis(ClusterRecord backup) {
    return Math.max(restoredMillis, backup.replicatedTimeMillis())
        + clockErrorMillisMax
        + Math.max(WindowCommand.WINDOW_AHEAD_MILLIS_MAX, LineCommand.PERIOD_AHEAD_MILLIS_MAX);
  }

  private void raiseLines(Tables tables) {
    Map<Long, SequenceRule> rules = rules(tables);
    Map<LineKey, LineRecord> some = linesAfter(tables, null);
    while (!some.isEmpty()) {
      LineKey last = null;
      for (Map.Entry<LineKey, LineRecord> line : some.entrySet()) {
        last = line.getKey();
        SequenceRule rule = rules.get(last.namespaceNumber());
        if (rule == null) {
          throw new BrokenInvariantException("%s is of no sequence".formatted(last));
        }
        LineRecord raised = raised(line.getValue(), rule);
        explain(tables, last, line.getValue().highWaterMark(), raised.highWaterMark());
        tables.table(LineRecord.TABLE).put(last, raised);
      }
      some = linesAfter(tables, last);
    }
  }

  /** The time of what the restore records: from level 6 on, the same as in its event. */
  private long recordedMillis(Tables tables) {
    ClusterRecord backup = tables.cluster();
    return backup.featureLevel() >= FeatureLevel.REGISTRY
        ? Math.max(restoredMillis, EventHead.of(tables).timeMillis())
        : backup.replicatedTimeMillis();
  }

  private void explain(Tables tables, LineKey line, long from, long to) {
    ClusterRecord backup = tables.cluster();
    if (from < to && backup.featureLevel() >= GapRecord.TABLE.featureLevel()) {
      tables
          .table(GapRecord.TABLE)
          .put(
              new RangeKey(line, from),
              new GapRecord(to, GapRecord.Cause.RESTORED, "", recordedMillis(tables), "", ""));
    }
  }

  private LineRecord raised(LineRecord line, SequenceRule rule) {
    return new LineRecord(
        rule.skip(line.highWaterMark(), valuesMax),
        line.reservedTotal(),
        line.rangesKept(),
        line.raiseNonce(),
        line.raiseIncarnation(),
        line.period());
  }

  /**
   * Takes every sequence for one that was used, tombstones included. One without periods then has
   * its line, which a used one can't be without.
   *
   * @return how many lines were begun
   */
  private long freezeSequences(Tables tables, EpochFloor floor) {
    long begun = 0;
    for (NamespaceRecord namespace : unusedSequences(tables)) {
      tables.table(NamespaceRecord.TABLE).put(namespace.key(), namespace.restored());
      SequenceRule rule = namespace.rule().sequence();
      LineKey line = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
      if (rule != null
          && rule.reset() == Reset.NONE
          && tables.table(LineRecord.TABLE).get(line) == null) {
        long first = LineStarts.firstValueOf(floor, rule, PeriodLabel.NONE, TimeWindow.EMPTY);
        explain(tables, line, rule.start(), first);
        tables
            .table(LineRecord.TABLE)
            .put(line, new LineRecord(first, 0, 0, 0, IncarnationNumber.NONE, TimeWindow.EMPTY));
        begun++;
      }
    }
    return begun;
  }

  /** Also those that only an operator's word takes for unused by earlier clusters. */
  private static List<NamespaceRecord> unusedSequences(Tables tables) {
    List<NamespaceRecord> unused = new ArrayList<>();
    tables
        .table(NamespaceRecord.TABLE)
        .scanAll(
            (key, namespace) ->
                (namespace.isFrozen() && !namespace.neverIssued()) || unused.add(namespace));
    return unused;
  }

  /** The rule of each namespace that has a line, tombstones included, by its number. */
  private static Map<Long, SequenceRule> rules(Tables tables) {
    Map<Long, SequenceRule> rules = new HashMap<>();
    tables
        .table(NamespaceRecord.TABLE)
        .scanAll(
            (key, namespace) -> {
              SequenceRule rule = namespace.rule().sequence();
              if (rule != null) {
                rules.put(namespace.number(), rule);
              }
              return true;
            });
    return rules;
  }

  /** The next lines in order; a table can't be changed while it is scanned. */
  private static Map<LineKey, LineRecord> linesAfter(Tables tables, @Nullable LineKey last) {
    SortedMap<LineKey, LineRecord> lines = new TreeMap<>();
    tables
        .table(LineRecord.TABLE)
        .scan(
            last == null ? new LineKey(LOWEST_TENANT, 1, PeriodLabel.NONE) : last,
            (key, line) -> {
              if (!key.equals(last)) {
                lines.put(key, line);
              }
              return lines.size() < LINES_AT_ONCE_MAX;
            });
    return lines;
  }
}
