package io.tidemark.node.recovery.restore;

import static java.util.Comparator.comparing;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.snapshot.SnapshotContent;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The plan for a backup that may lack what its cluster did last, with the operator's bounds on
 * that.
 *
 * @param valuesMax see {@link Restoration}
 * @param incarnationsMax see {@link Restoration}
 * @param rootKey see {@link Restoration}
 * @param namespaces the order of its bounds and holds does not matter
 */
public record RestorePlan(
    SnapshotContent backup,
    SortedMap<NodeName, HostPort> peers,
    long valuesMax,
    long incarnationsMax,
    Cutoff cutoff,
    @Nullable RootKey rootKey,
    NamespaceBounds namespaces)
    implements ClusterPlan {

  /** An upper bound on registrations per second; more than 7 nodes can start in that time. */
  public static final long INCARNATIONS_PER_SECOND_MAX = 10;

  /** The number of incarnation numbers that are skipped regardless of the backup's age. */
  public static final long INCARNATIONS_MIN = 1L << 16;

  /** The default bound on clock error. */
  public static final long CLOCK_ERROR_MILLIS_DEFAULT = 60_000;

  /**
   * The default bound on {@code early}: the longest that a rule can have. It also applies to a
   * backup below feature level 6, whose cluster may have been upgraded since.
   */
  public static final long EARLY_MILLIS_DEFAULT = SequenceRule.LATE_MILLIS_MAX;

  public RestorePlan {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    namespaces =
        new NamespaceBounds(
            namespaces.bounds().stream().distinct().sorted(comparing(RestorePlan::text)).toList(),
            sorted(namespaces.holds()),
            sorted(namespaces.noHolds()),
            namespaces.earlyMillisMax());
  }

  private static List<NamespacePattern> sorted(List<NamespacePattern> patterns) {
    return patterns.stream().distinct().sorted(comparing(NamespacePattern::toString)).toList();
  }

  /** Returns how many values a line can have reserved at this rate since the backup. */
  public static long valuesAtRate(long perSecondMax, long ageSeconds) {
    boolean overflows = perSecondMax > 0 && ageSeconds > Long.MAX_VALUE / perSecondMax;
    return overflows ? Long.MAX_VALUE : ageSeconds * perSecondMax;
  }

  /** Returns the default bound on incarnations for a backup of this age. */
  public static long defaultIncarnations(long ageSeconds) {
    // A sum, so that two successive restores of one backup never share a number.
    return INCARNATIONS_MIN + INCARNATIONS_PER_SECOND_MAX * ageSeconds;
  }

  /** Returns a bound as {@code PATTERN=N}. */
  public static String text(RestoreHistory.Bound bound) {
    return bound.pattern() + "=" + bound.values();
  }

  @Override
  public String canonicalText() {
    long earlyMillis = namespaces.earlyMillisMax();
    return "tidemark restore 4\n%s\n%s\n%d\n%d\n%d\n%d\n"
            .formatted(
                backup.summary().checksum(),
                peers,
                valuesMax,
                incarnationsMax,
                cutoff.millis(),
                cutoff.clockErrorMillisMax())
        + (rootKey == null ? "" : rootKey.text() + "\n")
        + (earlyMillis == 0 ? "" : "early " + earlyMillis + "\n")
        + namespaces.bounds().stream()
            .map(bound -> "bound " + text(bound) + "\n")
            .collect(Collectors.joining())
        + namespaces.holds().stream()
            .map(hold -> "hold " + hold + "\n")
            .collect(Collectors.joining())
        + namespaces.noHolds().stream()
            .map(noHold -> "no hold " + noHold + "\n")
            .collect(Collectors.joining());
  }

  @Override
  public Restoration restoration() {
    return new Restoration(clusterId(), valuesMax, incarnationsMax, cutoff, rootKey, namespaces);
  }

  /** Returns the time by which the old cluster had stopped. */
  public Instant restoredAt() {
    return Instant.ofEpochMilli(cutoff.millis());
  }

  /** Returns the time from which the new cluster issues snowflakes. */
  public Instant snowflakesFrom() {
    return Instant.ofEpochMilli(restoration().floorMillis(backup.cluster()));
  }

  /**
   * Returns the time, in UTC, from which a newly starting period has no IDs from the old cluster.
   */
  public Instant periodsFrom() {
    return Instant.ofEpochMilli(restoration().floorMillis(backup.cluster()));
  }

  /** Like {@link #periodsFrom}, for a namespace that the backup lacks. */
  public Instant newNamespacePeriodsFrom() {
    return periodsFrom().plusMillis(namespaces.earlyMillisMax());
  }
}
