package io.tidemark.node.restore;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Sha256;
import io.tidemark.node.config.HostPort;
import io.tidemark.snapshot.SnapshotContent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All inputs that determine the state of a restored cluster. Nodes with the same plan compute the
 * same state and cluster id; nodes with different plans get different cluster ids.
 *
 * @param backup the verified backup
 * @param peers all members of the new cluster
 * @param valuesMax see {@link Restoration}
 * @param incarnationsMax see {@link Restoration}
 * @param restoredMillis see {@link Restoration}
 * @param clockErrorMillisMax see {@link Restoration}
 * @param rootKey see {@link Restoration}
 * @param bounds the bounds of single namespaces; their order does not matter
 * @param holds the namespaces to put on hold; their order does not matter
 * @param earlyMillisMax see {@link Restoration}
 */
public record RestorePlan(
    SnapshotContent backup,
    SortedMap<NodeName, HostPort> peers,
    long valuesMax,
    long incarnationsMax,
    long restoredMillis,
    long clockErrorMillisMax,
    @Nullable RootKey rootKey,
    List<RestoreHistory.Bound> bounds,
    List<NamespacePattern> holds,
    long earlyMillisMax) {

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
    bounds = bounds.stream().distinct().sorted(Comparator.comparing(RestorePlan::text)).toList();
    holds =
        holds.stream().distinct().sorted(Comparator.comparing(NamespacePattern::toString)).toList();
  }

  /**
   * Creates a plan that derives the values to skip from a rate and the backup's age.
   *
   * @param valuesPerSecondMax how many values of any one line can have been reserved in a second
   */
  public static RestorePlan byRate(
      SnapshotContent backup,
      SortedMap<NodeName, HostPort> peers,
      long valuesPerSecondMax,
      long restoredMillis,
      long clockErrorMillisMax) {
    long seconds = ageSeconds(backup, restoredMillis, clockErrorMillisMax);
    boolean beyond =
        valuesPerSecondMax > 0 && seconds > Long.MAX_VALUE / Math.max(1, valuesPerSecondMax);
    return byValues(
        backup,
        peers,
        beyond ? Long.MAX_VALUE : seconds * valuesPerSecondMax,
        restoredMillis,
        clockErrorMillisMax);
  }

  /**
   * Creates a plan that skips a fixed number of values. The backup's age only bounds the number of
   * incarnations.
   */
  public static RestorePlan byValues(
      SnapshotContent backup,
      SortedMap<NodeName, HostPort> peers,
      long valuesMax,
      long restoredMillis,
      long clockErrorMillisMax) {
    // A sum, so that two successive restores of one backup never share a number.
    long incarnations =
        INCARNATIONS_MIN
            + INCARNATIONS_PER_SECOND_MAX * ageSeconds(backup, restoredMillis, clockErrorMillisMax);
    return new RestorePlan(
        backup,
        peers,
        valuesMax,
        incarnations,
        restoredMillis,
        clockErrorMillisMax,
        null,
        List.of(),
        List.of(),
        EARLY_MILLIS_DEFAULT);
  }

  /** Returns a copy with a different bound on incarnations. */
  public RestorePlan withIncarnations(long max) {
    return new RestorePlan(
        backup,
        peers,
        valuesMax,
        max,
        restoredMillis,
        clockErrorMillisMax,
        rootKey,
        bounds,
        holds,
        earlyMillisMax);
  }

  /** Returns a copy with a different bound on {@code early}. */
  public RestorePlan withEarly(long millisMax) {
    return new RestorePlan(
        backup,
        peers,
        valuesMax,
        incarnationsMax,
        restoredMillis,
        clockErrorMillisMax,
        rootKey,
        bounds,
        holds,
        millisMax);
  }

  /** Returns a copy for a cluster that starts with a root key. */
  public RestorePlan withRootKey(RootKey root) {
    return new RestorePlan(
        backup,
        peers,
        valuesMax,
        incarnationsMax,
        restoredMillis,
        clockErrorMillisMax,
        root,
        bounds,
        holds,
        earlyMillisMax);
  }

  /** Returns a copy with bounds and holds for single namespaces. */
  public RestorePlan withNamespaces(
      List<RestoreHistory.Bound> ownBounds, List<NamespacePattern> held) {
    return new RestorePlan(
        backup,
        peers,
        valuesMax,
        incarnationsMax,
        restoredMillis,
        clockErrorMillisMax,
        rootKey,
        ownBounds,
        held,
        earlyMillisMax);
  }

  /** Returns a bound as {@code PATTERN=N}. */
  public static String text(RestoreHistory.Bound bound) {
    return bound.pattern() + "=" + bound.values();
  }

  /**
   * Returns the new cluster's id: a version 8 UUID (RFC 9562, section 5.8) derived from the SHA-256
   * of the whole plan and the version of the restore algorithm.
   */
  public String clusterId() {
    MessageDigest digest = Sha256.begin();
    String text =
        "tidemark restore 3\n%s\n%s\n%d\n%d\n%d\n%d\n"
                .formatted(
                    backup.summary().checksum(),
                    peers,
                    valuesMax,
                    incarnationsMax,
                    restoredMillis,
                    clockErrorMillisMax)
            + (rootKey == null ? "" : rootKey.text() + "\n")
            + (earlyMillisMax == 0 ? "" : "early " + earlyMillisMax + "\n")
            + bounds.stream()
                .map(bound -> "bound " + text(bound) + "\n")
                .collect(Collectors.joining())
            + holds.stream().map(hold -> "hold " + hold + "\n").collect(Collectors.joining());
    ByteBuffer hash = ByteBuffer.wrap(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    long high = (hash.getLong() & ~0xF000L) | 0x8000L;
    long low = (hash.getLong() & ~(0b11L << 62)) | (0b10L << 62);
    return new UUID(high, low).toString();
  }

  /** Returns the transformation to apply to the backup's state. */
  public Restoration restoration() {
    return new Restoration(
            clusterId(), valuesMax, incarnationsMax, restoredMillis, clockErrorMillisMax, rootKey)
        .withNamespaceBounds(bounds, holds)
        .withEarly(earlyMillisMax);
  }

  /** Returns the time by which the old cluster had stopped. */
  public Instant restoredAt() {
    return Instant.ofEpochMilli(restoredMillis);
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
    return periodsFrom().plusMillis(earlyMillisMax);
  }

  private static long ageSeconds(
      SnapshotContent backup, long restoredMillis, long clockErrorMillisMax) {
    long age =
        new Restoration("", 0, 0, restoredMillis, clockErrorMillisMax).ageMillis(backup.cluster());
    return Math.ceilDiv(age, 1_000);
  }
}
