package io.tidemark.core.namespace;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The restores of a cluster, from the first one that had a bound on {@code early}, or treated
 * single namespaces separately. It keeps them, because they also cover namespaces that no backup
 * contained.
 *
 * <ol>
 *   <li>The bounds of successive restores add up. Within one, the largest matching bound applies.
 *   <li>A hold applies only to gapless sequences, and lasts until the namespace is resumed, however
 *       many restores follow. Other namespaces have the {@link RefHold}.
 *   <li>A restore skips no values of a namespace that is held after it. Resuming states them
 *       instead, or else a {@link Skip} makes up for it.
 *   <li>A namespace that a backup lacks may have had a longer {@code early} than it has now, so it
 *       skips values in every period that the restore's bound on {@code early} could have opened.
 *   <li>So does a sequence that is {@linkplain UnusedSequences unused} in a backup, and it may also
 *       have had any time zone.
 *   <li>A bound counts from where the lost cluster started the line, which depended on that
 *       cluster's rule and time zone data. So a line that skips for one restore also skips for
 *       every earlier one that could have applied there.
 * </ol>
 *
 * @param base the cluster's floor before these restores
 */
public record RestoreHistory(
    EpochFloor base, List<Restore> restores, RefHold refHold, List<Skip> skips) {

  /** Where the history is stored, once there is one. */
  public static final TableId<OneRow, RestoreHistory> TABLE =
      new TableId<>("restores", 47, FeatureLevel.RESTORE_BY_NAMESPACE, 1);

  /** How many values any line of the matching namespaces may have advanced after the backup. */
  public record Bound(NamespacePattern pattern, long values) {}

  /**
   * The matching sequences that were held in this epoch were resumed without their last IDs. They
   * skip the bounds as if they had never been held.
   */
  public record Skip(long epoch, NamespacePattern pattern) {}

  /**
   * One restore.
   *
   * @param epoch the epoch of the cluster that it created
   * @param values the bound for namespaces that no other bound matches
   * @param floorMillis as in {@link EpochFloor#timeMillis}
   * @param nextNamespaceNumber the backup has exactly the namespaces with lower numbers
   * @param earlyMillisMax the longest {@code early} of a namespace that the backup lacks, or has
   *     unused
   * @param holds the exceptions to {@code noHolds}
   * @param noHolds the namespaces that it doesn't hold
   */
  public record Restore(
      long epoch,
      long values,
      long floorMillis,
      long nextNamespaceNumber,
      long earlyMillisMax,
      List<Bound> bounds,
      List<NamespacePattern> holds,
      List<NamespacePattern> noHolds) {
    public Restore {
      bounds = List.copyOf(bounds);
      holds = List.copyOf(holds);
      noHolds = List.copyOf(noHolds);
    }

    /** Of two matching patterns the narrower one decides, and the hold if neither is narrower. */
    private boolean holds(NamespaceKey key) {
      return noHolds.stream()
          .filter(noHold -> noHold.matches(key))
          .allMatch(noHold ->
              holds.stream()
                  .filter(hold -> hold.matches(key))
                  .anyMatch(hold -> hold.equals(noHold) || !hold.covers(noHold)));
    }
  }

  public RestoreHistory {
    restores = List.copyOf(restores);
    skips = List.copyOf(skips);
  }

  /** Returns the stored history, or else an empty one on the cluster's floor. */
  public static RestoreHistory of(View view) {
    RestoreHistory stored = view.table(TABLE).get(OneRow.KEY);
    return stored != null
        ? stored
        : new RestoreHistory(view.cluster().floor(), List.of(), RefHold.NONE, List.of());
  }

  /** Returns whether the namespace must be resumed before it issues anything. */
  public static boolean isHeld(View view, NamespaceRecord namespace) {
    RestoreHistory stored = view.table(TABLE).get(OneRow.KEY);
    return stored != null && stored.wasHeld(view, namespace, Long.MAX_VALUE);
  }

  /** Returns whether the operator of a restore named the namespace in a hold. */
  public boolean namesInHold(NamespaceKey key) {
    return restores.stream()
        .flatMap(restore -> restore.holds().stream())
        .anyMatch(hold -> hold.matches(key));
  }

  /** Returns this history followed by another restore. */
  public RestoreHistory then(Restore restore) {
    return new RestoreHistory(
        base,
        Stream.concat(restores.stream(), Stream.of(restore)).toList(),
        refHold.restored(restore.noHolds()),
        skips);
  }

  /** Returns this history with the {@link RefHold} lifted from the matching namespaces. */
  public RestoreHistory withRefsResumed(NamespacePattern pattern) {
    return new RestoreHistory(base, restores, refHold.resumed(pattern), skips);
  }

  /** Returns this history with a skip, unless it has one that covers it. */
  public RestoreHistory with(Skip skip) {
    boolean covered =
        skips.stream()
            .anyMatch(old -> old.epoch() == skip.epoch() && old.pattern().covers(skip.pattern()));
    return covered
        ? this
        : new RestoreHistory(
            base, restores, refHold, Stream.concat(skips.stream(), Stream.of(skip)).toList());
  }

  /**
   * Stores a history in which a pattern was resumed. Returns a rejection if there are too many
   * patterns, or null.
   */
  public @Nullable Rejected store(Transition transition, NamespacePattern resumed) {
    int patterns = Math.max(refHold.exempt().size(), skips.size());
    if (patterns > RefHold.PATTERNS_MAX && !resumed.equals(NamespacePattern.ALL)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "%d names and patterns have been resumed, which is the limit; resume the rest at once, with the pattern */*"
              .formatted(RefHold.PATTERNS_MAX));
    }
    transition.put(TABLE, OneRow.KEY, this);
    return null;
  }

  /** Returns how many values one of these restores skips on each line of a namespace. */
  public long skippedBy(Restore restore, View view, NamespaceRecord namespace) {
    return wasHeld(view, namespace, restore.epoch())
        ? 0
        : restore.bounds().stream()
            .filter(bound -> bound.pattern().matches(namespace.key()))
            .mapToLong(Bound::values)
            .max()
            .orElse(restore.values());
  }

  /**
   * Returns the first value of a line that has no high-water mark yet.
   *
   * @param period the period's start and end according to the proposer's time zone data
   */
  public long firstValue(
      View view, NamespaceRecord namespace, PeriodLabel label, TimeWindow period) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    if (namespace.pastUse().neverIssued()) {
      return rule.start();
    }
    boolean allowsForLostStarts = view.cluster().featureLevel() >= FeatureLevel.LOST_LINE_STARTS;
    long first = rule.start();
    boolean lost = false;
    long lostEarlyMillis = 0;
    for (Restore restore : restores.reversed()) {
      boolean unused = UnusedSequences.includes(view, namespace, restore.epoch());
      boolean absent = namespace.number() >= restore.nextNamespaceNumber();
      // A floor that isn't exact allows for every time zone.
      EpochFloor floor =
          new EpochFloor(
              skippedBy(restore, view, namespace), restore.floorMillis(), !unused && !lost);
      long earlyMillis = Math.max(lostEarlyMillis, unused || absent ? restore.earlyMillisMax() : 0);
      long skipped = LineStarts.skipped(floor, earlyMillis, rule, label, period);
      first = rule.skip(first, skipped);
      if (skipped > 0 && allowsForLostStarts) {
        lost = true;
        lostEarlyMillis = earlyMillis;
      }
    }
    EpochFloor floor = new EpochFloor(base.values(), base.timeMillis(), base.exact() && !lost);
    return rule.skip(first, LineStarts.skipped(floor, lostEarlyMillis, rule, label, period));
  }

  /** Returns whether the namespace was held when the cluster of this epoch started. */
  private boolean wasHeld(View view, NamespaceRecord namespace, long epoch) {
    return namespace.isGapless()
        && !namespace.pastUse().neverIssued()
        && restores.stream()
            .anyMatch(restore ->
                restore.epoch() <= epoch
                    && restore.holds(namespace.key())
                    && !ResumeRecord.of(view, namespace.key()).isWithin(restore.epoch(), epoch)
                    && !isSkipped(view, namespace.key(), restore));
  }

  /** Returns whether a skip ended the hold of a restore, before the namespace was resumed. */
  private boolean isSkipped(View view, NamespaceKey key, Restore restore) {
    return skips.stream()
        .anyMatch(skip ->
            skip.epoch() >= restore.epoch()
                && skip.pattern().matches(key)
                && !ResumeRecord.of(view, key).isWithin(restore.epoch(), skip.epoch() + 1));
  }
}
