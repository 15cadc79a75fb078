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
 * Turns the state in a backup into the state of a new cluster. The original cluster may have kept
 * running after the backup, so everything that it could have issued within the given bounds is
 * skipped. The result depends only on the state and the bounds, so every new node computes the same
 * one.
 *
 * <ol>
 *   <li>Every high-water mark advances by {@code valuesMax} values, or to the end of its line.
 *   <li>A line that is missing from the backup skips as many values: see {@link EpochFloor}. All
 *       {@code neverIssued} assertions are cleared.
 *   <li>Every sequence in the backup is frozen, even an unused one, because the original cluster
 *       may have used it since.
 *   <li>Incarnation and namespace numbers continue after all that may have been assigned.
 *   <li>No snowflake gets a timestamp that may have been in a window of the original cluster.
 *   <li>All keys are deleted ({@link AccessRestoration}), and open transactions wait for a manual
 *       decision ({@link TransactionRestoration}).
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
 * @param restoredMillis the Unix time by which the original cluster had stopped permanently
 * @param clockErrorMillisMax how far the original cluster's replicated time may have been ahead of
 *     {@code restoredMillis}
 * @param rootKey the new cluster's only key; null for none
 */
public record Restoration(
    String clusterId,
    long valuesMax,
    long incarnationsMax,
    long restoredMillis,
    long clockErrorMillisMax,
    @Nullable RootKey rootKey) {

  /** The initial log position of the new cluster. No real entry has it. */
  public static final LogPosition BEGIN = new LogPosition(0, 0);

  /** More namespaces than a cluster can ever have had, since each keeps a row. */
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

  /** Creates the restore of a cluster without access control. */
  public Restoration(
      String clusterId,
      long valuesMax,
      long incarnationsMax,
      long restoredMillis,
      long clockErrorMillisMax) {
    this(clusterId, valuesMax, incarnationsMax, restoredMillis, clockErrorMillisMax, null);
  }

  /**
   * Returns how long the original cluster may have run after the backup, in its replicated time.
   *
   * @param backup the cluster record in the backup
   */
  public long ageMillis(ClusterRecord backup) {
    return Math.max(0, restoredMillis - backup.replicatedTimeMillis()) + clockErrorMillisMax;
  }

  /**
   * Returns whether the cluster has a replicated time and a secret, which a restore needs. Without
   * the secret, opaque sequences would be permuted differently. A serving cluster has both.
   */
  public static boolean canBeRestored(ClusterRecord cluster) {
    return cluster.secret() != null && cluster.replicatedTimeMillis() > 0;
  }

  /** Returns why the backup can't be restored within these bounds and what to do, or null. */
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
   * Converts the tables from the backup's state to the new cluster's.
   *
   * @throws IllegalStateException if the backup can't be restored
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
   * Returns a time after which no window of the original cluster ended, and no period that it
   * opened started. Both are limited in how far they may run ahead of replicated time.
   *
   * @return the Unix time in milliseconds from which worker numbers may be used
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

  /**
   * Returns the timestamp for the restore's records. From level 6 on, it matches the restore's
   * event.
   */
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
   * Marks every sequence as used, including tombstones. A used sequence without periods must have a
   * line, so this creates it.
   *
   * @return how many lines were created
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

  /** Returns the sequences that are unused, or that have a {@code neverIssued} assertion. */
  private static List<NamespaceRecord> unusedSequences(Tables tables) {
    List<NamespaceRecord> unused = new ArrayList<>();
    tables
        .table(NamespaceRecord.TABLE)
        .scanAll(
            (key, namespace) ->
                (namespace.isFrozen() && !namespace.neverIssued()) || unused.add(namespace));
    return unused;
  }

  /** Returns the rules of all sequences, including tombstones, by namespace number. */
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

  /** Returns the next batch of lines. A table can't be changed during a scan. */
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
