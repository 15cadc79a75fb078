package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.config.Zones;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader outside the preferred zone hands over, and to whom.
 *
 * <ol>
 *   <li>The successor is a voter in that zone that has been serving, caught up and not slow for a
 *       while.
 *   <li>It doesn't prefer another zone itself, so leadership never travels in a circle.
 *   <li>The wait starts over whenever a voter starts or stops serving, and is longer while one
 *       doesn't serve. A rolling restart therefore finishes first.
 *   <li>If the previous leader kept serving, an operator moved leadership or that leader is
 *       unstable. Either way, it stays here for longer.
 *   <li>Each attempt, successful or not, doubles the pause before the next one.
 * </ol>
 *
 * <p>Not thread-safe. All times are milliseconds of a monotonic clock.
 */
public final class LeaderPlacement {
  static final long STEADY_MILLIS = 30_000;
  static final long DEGRADED_MILLIS = 300_000;
  static final long TRANSFERRED_MILLIS = 600_000;
  static final long BACKOFF_MILLIS_MIN = 60_000;
  static final long BACKOFF_MILLIS_MAX = 3_600_000;
  static final long LAG_ENTRIES_MAX = 1_000;

  private final NodeName self;
  private final String preferredZone;
  private final Map<NodeName, Long> eligibleSince = new HashMap<>();
  private Set<NodeName> serving = Set.of();
  private long servingSince;
  private @Nullable NodeName predecessor;
  private long heldUntil = Long.MIN_VALUE;
  private long backoffMillis;
  private long backoffUntil = Long.MIN_VALUE;

  public LeaderPlacement(NodeName self, String preferredZone) {
    this.self = self;
    this.preferredZone = preferredZone;
  }

  /** Notes that this node doesn't lead. The leader is null during an election. */
  public void follows(@Nullable NodeName leader) {
    eligibleSince.clear();
    serving = Set.of();
    if (leader != null) {
      predecessor = leader;
      heldUntil = Long.MIN_VALUE;
    }
  }

  /** Notes the members as this leader sees them, and returns the voter to hand over to now. */
  public Optional<NodeName> leads(List<MemberStatus> members, long now) {
    List<MemberStatus> voters =
        members.stream().filter(member -> member.role() == MemberStatus.Role.VOTER).toList();
    observe(voters, now);
    long waitMillis = serving.size() == voters.size() ? STEADY_MILLIS : DEGRADED_MILLIS;
    if (now - servingSince < waitMillis || now < heldUntil || now < backoffUntil) {
      return Optional.empty();
    }
    Optional<NodeName> successor =
        voters.stream()
            .filter(voter -> now - eligibleSince.getOrDefault(voter.name(), now) >= STEADY_MILLIS)
            .max(Comparator.comparingLong(status -> status.raft().appliedIndex()))
            .map(MemberStatus::name);
    if (successor.isPresent()) {
      backOff(now);
    }
    return successor;
  }

  private void observe(List<MemberStatus> voters, long now) {
    Set<NodeName> servingNow =
        voters.stream()
            .filter(LeaderPlacement::serves)
            .map(MemberStatus::name)
            .collect(Collectors.toSet());
    if (!servingNow.equals(serving)) {
      serving = servingNow;
      servingSince = now;
    }
    if (predecessor != null && serving.contains(predecessor)) {
      heldUntil = now + TRANSFERRED_MILLIS;
    }
    predecessor = null;
    long commitIndex =
        voters.stream().mapToLong(status -> status.raft().commitIndex()).max().orElse(0);
    Set<NodeName> eligible =
        voters.stream()
            .filter(voter -> isEligible(voter, commitIndex))
            .map(MemberStatus::name)
            .collect(Collectors.toSet());
    eligibleSince.keySet().retainAll(eligible);
    eligible.forEach(name -> eligibleSince.putIfAbsent(name, now));
  }

  private boolean isEligible(MemberStatus voter, long commitIndex) {
    Zones zones = voter.zones();
    return serves(voter)
        && voter.raft().health().fitToLead()
        && self.equals(voter.raft().leader())
        && commitIndex - voter.raft().appliedIndex() <= LAG_ENTRIES_MAX
        && zones.own().equals(preferredZone)
        && (zones.preferredLeader().isEmpty() || zones.preferredLeader().equals(preferredZone));
  }

  private static boolean serves(MemberStatus voter) {
    return voter.serves() && !voter.isDraining();
  }

  /** The pause returns to its minimum if no attempt was needed for an hour after the last pause. */
  private void backOff(long now) {
    boolean calm = now - BACKOFF_MILLIS_MAX >= backoffUntil;
    backoffMillis = calm ? BACKOFF_MILLIS_MIN : Math.min(2 * backoffMillis, BACKOFF_MILLIS_MAX);
    backoffUntil = now + backoffMillis;
  }
}
