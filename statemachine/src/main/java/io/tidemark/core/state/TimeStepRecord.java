package io.tidemark.core.state;

import static io.tidemark.core.state.ClockLeadRecord.JUMP_MILLIS_MAX;

import io.tidemark.core.value.ClockReadings;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far replicated time may advance in one step, and the step that is being held back.
 *
 * @param limitMillis the limit of every step, including the one after an outage
 * @param heldMillis the time that a majority of the clocks last showed, if it is beyond the limit;
 *     otherwise 0
 * @param restored whether the next step is the first after a restore, which has no limit
 * @param chosen whether an operator has set the limit, from {@link FeatureLevel#CLOCK_LEADS} on
 * @param leads the voters whose clocks are far ahead of replicated time
 */
public record TimeStepRecord(
    long limitMillis,
    long heldMillis,
    boolean restored,
    boolean chosen,
    SortedMap<NodeName, ClockLeadRecord> leads) {

  /** Where this record is stored, unless it equals {@link #DEFAULT}. */
  public static final TableId<OneRow, TimeStepRecord> TABLE =
      new TableId<>("time_step", 70, FeatureLevel.TIME_STEP_LIMIT, 1);

  public static final TimeStepRecord DEFAULT =
      new TimeStepRecord(Duration.ofDays(60).toMillis(), 0, false, false, new TreeMap<>());

  public TimeStepRecord {
    leads = Collections.unmodifiableSortedMap(new TreeMap<>(leads));
  }

  public static TimeStepRecord of(View view) {
    TimeStepRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? DEFAULT : stored;
  }

  /** Lets a restored cluster start however old its backup is. It keeps the limit. */
  public static void restore(Tables tables) {
    if (tables.cluster().featureLevel() >= TABLE.featureLevel()) {
      TimeStepRecord step = of(tables);
      new TimeStepRecord(step.limitMillis, 0, true, step.chosen, DEFAULT.leads).storeIn(tables);
    }
  }

  public TimeStepRecord withLimit(long millis, boolean isChosen) {
    return new TimeStepRecord(millis, heldMillis, restored, isChosen, DEFAULT.leads);
  }

  /**
   * Returns whether clocks that jump have a lower limit than an outage. An operator's limit applies
   * to both. Earlier levels didn't record the choice, but any other limit than the default is one.
   */
  public boolean limitsJumps(int featureLevel) {
    return featureLevel >= FeatureLevel.CLOCK_LEADS
        && !chosen
        && limitMillis == DEFAULT.limitMillis;
  }

  public boolean isHeld() {
    return heldMillis > 0;
  }

  /**
   * Returns whether a step is held only because too few voters have said whether their clocks
   * jumped. That lasts about a second after a long outage.
   */
  public boolean awaitsReports(ClusterRecord cluster) {
    return isHeld()
        && limitsJumps(cluster.featureLevel())
        && heldMillis - cluster.replicatedTimeMillis() <= limitMillis
        && leads.size() <= cluster.voters().size() / 2;
  }

  /** Describes the held step, and how to end it. */
  public String describeHold(ClusterRecord cluster, long replicatedMillis) {
    String form =
        awaitsReports(cluster)
            ? "replicated time is held at %s until most voters have confirmed that it is %s; try"
                + " again"
            : "replicated time is held at %s, because most voters' clocks have jumped to %s;"
                + " correct them, or if they are right, run: tidemark cluster time accept";
    return form.formatted(Instant.ofEpochMilli(replicatedMillis), Instant.ofEpochMilli(heldMillis));
  }

  /** Returns the latest time to which replicated time may step from the given one. */
  long boundMillis(long fromMillis, Set<NodeName> voters, int featureLevel) {
    if (!limitsJumps(featureLevel)) {
      return fromMillis + limitMillis;
    }
    long expectedMillis =
        ClockReadings.majorityMillis(
            voters,
            leads.entrySet().stream()
                .filter(lead -> voters.contains(lead.getKey()))
                .map(lead -> lead.getValue().expectedMillis())
                .toList());
    return Math.min(
        fromMillis + limitMillis, Math.max(fromMillis, expectedMillis) + JUMP_MILLIS_MAX);
  }

  /**
   * Stores a voter's report, and drops those that replicated time has come near. Like the clocks,
   * it is never rolled back.
   */
  void report(
      Tables tables,
      Set<NodeName> voters,
      long fromMillis,
      NodeName voter,
      ClockLeadRecord report,
      boolean restarted) {
    long nearMillis = fromMillis + JUMP_MILLIS_MAX;
    if (leads.isEmpty() && report.clockMillis() <= nearMillis) {
      return;
    }
    SortedMap<NodeName, ClockLeadRecord> next = new TreeMap<>(leads);
    next.values().removeIf(lead -> lead.clockMillis() <= nearMillis);
    next.merge(voter, report, (last, _) -> last.followedBy(report, restarted));
    if (report.clockMillis() <= nearMillis) {
      next.remove(voter);
    }
    next.keySet().retainAll(voters);
    new TimeStepRecord(limitMillis, heldMillis, restored, chosen, next).storeIn(tables);
  }

  /** Stores the held step; 0 for none. Like the clocks, it is never rolled back. */
  void hold(Tables tables, long millis) {
    if (restored || millis != heldMillis) {
      new TimeStepRecord(limitMillis, millis, false, chosen, leads).storeIn(tables);
    }
  }

  private void storeIn(Tables tables) {
    if (equals(DEFAULT)) {
      tables.table(TABLE).delete(OneRow.KEY);
    } else {
      tables.table(TABLE).put(OneRow.KEY, this);
    }
  }
}
