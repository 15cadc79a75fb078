package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.Observation.Follower;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a leader gives up its leadership, and to whom. A pure function.
 *
 * <ol>
 *   <li>A successor lacks one of the leader's {@link Defect}s, and adds no graver one. So defects
 *       that stay with their voters cause no cycle.
 *   <li>Unless the leader hangs, it first probes its possible successors.
 *   <li>Each {@link Reason} has its own pauses, so a lesser one never delays a graver one.
 *   <li>A leader that hangs tries a transfer, which is quicker than an election, and then resigns.
 *       One whose entries are lost resigns at once, because a transfer would wait for them.
 * </ol>
 */
final class LeadershipPolicy {

  private static final long TRANSFER_MILLIS = 2_000;
  private static final long RESIGN_AFTER_MILLIS = 500;

  /** How much longer those two may be for a successor with a slow disk. */
  private static final long DISK_MILLIS_MAX = 10_000;

  /** After this time, a probe is considered lost. Its requests time out much earlier. */
  private static final long PROBE_MILLIS_MAX = 5_000;

  private static final Action STAY = new Action.Stay();

  record Decision(Memory memory, Action action) {}

  private LeadershipPolicy() {}

  static Decision decide(Observation seen, Memory before) {
    Memory memory = withoutNeedlessPauses(seen, before.inTerm(seen.term()));
    Memory.Resignation resignation = memory.resignation();
    if (resignation != null) {
      return seen.nowMillis() < resignation.dueMillis()
          ? new Decision(memory, STAY)
          : resign(seen, memory, resignation.reason(), true);
    }
    for (Trigger trigger : Trigger.all(seen)) {
      Decision decision = respond(seen, memory, trigger);
      if (!decision.action().equals(STAY)) {
        return decision;
      }
      memory = decision.memory();
    }
    return new Decision(memory, STAY);
  }

  /** Returns the best successor of a leader that must leave, even if that is no better. */
  static Optional<NodeName> bestSuccessor(Observation seen) {
    return seen.followers().stream().max(new Successors(seen, null).ranking()).map(Follower::name);
  }

  /** A resignation that has helped, or a drain that has ended, must not delay the next one. */
  private static Memory withoutNeedlessPauses(Observation seen, Memory memory) {
    Memory next = seen.leader().wasReplaced() ? memory.withoutPause(Reason.ENTRIES_LOST) : memory;
    return seen.leader().drained() ? next : next.withoutPause(Reason.DRAINED);
  }

  private static Decision respond(Observation seen, Memory memory, Trigger trigger) {
    Reason reason = trigger.reason();
    long now = seen.nowMillis();
    ProbeResult probe = seen.probes().get(reason);
    if ((probe == null && memory.isPaused(reason, now))
        || (reason.needsProbe() && memory.isTransferring(now))) {
      return new Decision(memory, STAY);
    }
    if (reason == Reason.ENTRIES_LOST) {
      return resign(seen, memory.afterMove(reason, now), reason, false);
    }
    Successors successors = new Successors(seen, probe);
    List<Follower> allowed = successors.allowedBy(trigger);
    if (reason == Reason.ARCHIVE) {
      // An outage for all voters may have begun or ended between their tests, so they are repeated.
      Set<NodeName> passedOnce = probe == null ? Set.of() : memory.passedOnce();
      if (passedOnce.isEmpty() && !allowed.isEmpty()) {
        Set<NodeName> passed = probe == null ? Set.of() : Set.copyOf(names(allowed));
        return probe(seen, memory.withPassedOnce(passed), reason, allowed);
      }
    }
    if (allowed.isEmpty()) {
      return new Decision(
          probe == null ? memory : memory.retryingAt(reason, now + reason.pauses.retryMillis()),
          STAY);
    }
    if (probe == null && reason.needsProbe()) {
      return probe(seen, memory, reason, allowed);
    }
    Comparator<Follower> untriedFirst = Comparator.comparing(it -> !memory.hasAsked(it.name()));
    Follower best = Collections.max(allowed, untriedFirst.thenComparing(successors.ranking()));
    return transfer(seen, memory, reason, best);
  }

  private static Decision probe(
      Observation seen, Memory memory, Reason reason, List<Follower> voters) {
    return new Decision(
        memory.retryingAt(reason, seen.nowMillis() + PROBE_MILLIS_MAX),
        new Action.Probe(reason, names(voters)));
  }

  private static Decision transfer(
      Observation seen, Memory memory, Reason reason, Follower successor) {
    long now = seen.nowMillis();
    // The successor must finish its current write, and then store the last entries and its vote.
    long diskMillis = Math.min(3 * successor.report().logWaitMillis(), DISK_MILLIS_MAX);
    long timeoutMillis = TRANSFER_MILLIS + diskMillis;
    Memory next =
        memory.afterMove(reason, now).transferringTo(successor.name(), now + timeoutMillis);
    return new Decision(
        reason.resignsIfTransferFails()
            ? next.resigningAt(reason, now + RESIGN_AFTER_MILLIS + diskMillis)
            : next,
        new Action.Transfer(reason, successor.name(), timeoutMillis));
  }

  /** It is repeated until the term ends, because stepping down needs a lock. */
  private static Decision resign(
      Observation seen, Memory memory, Reason reason, boolean continued) {
    return new Decision(
        memory.resigningAt(reason, seen.nowMillis() + seen.timeouts().electionMillisMax()),
        new Action.Resign(reason, continued));
  }

  private static List<NodeName> names(List<Follower> followers) {
    return followers.stream().map(Follower::name).toList();
  }
}
