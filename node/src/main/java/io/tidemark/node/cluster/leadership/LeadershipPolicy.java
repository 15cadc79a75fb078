package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.Observation.Follower;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

  /** How much longer a transfer may take if the successor has a slow disk. */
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
    for (Reason probed : seen.probes().keySet()) {
      memory = memory.retryingAt(probed, seen.nowMillis());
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
    if (memory.isPaused(reason, now) || (reason.needsProbe() && memory.isTransferring(now))) {
      return new Decision(memory, STAY);
    }
    if (reason == Reason.ENTRIES_LOST) {
      return resign(seen, memory.afterMove(reason, now), reason, false);
    }
    ProbeResult result = seen.probes().get(reason);
    return result == null
        ? byReports(seen, memory, trigger)
        : byProbe(seen, memory, trigger, result);
  }

  private static Decision byReports(Observation seen, Memory memory, Trigger trigger) {
    Reason reason = trigger.reason();
    Successors successors = new Successors(seen, null);
    List<Follower> allowed = successors.allowedBy(trigger);
    if (allowed.isEmpty()) {
      return new Decision(memory, STAY);
    }
    return reason.needsProbe()
        ? probe(seen, memory, reason, allowed, false)
        : transfer(seen, memory, reason, best(allowed, successors, memory));
  }

  private static Decision byProbe(
      Observation seen, Memory memory, Trigger trigger, ProbeResult result) {
    Reason reason = trigger.reason();
    Successors successors = new Successors(seen, result);
    List<Follower> allowed = successors.allowedBy(trigger);
    if (allowed.isEmpty()) {
      return new Decision(memory.afterFruitlessProbe(reason, seen.nowMillis()), STAY);
    }
    // An outage for all voters may have begun or ended between their tests, so they are repeated.
    return reason == Reason.ARCHIVE && !result.repeated()
        ? probe(seen, memory, reason, allowed, true)
        : transfer(seen, memory, reason, best(allowed, successors, memory));
  }

  private static Follower best(List<Follower> allowed, Successors successors, Memory memory) {
    Comparator<Follower> untriedFirst = Comparator.comparing(it -> !memory.hasAsked(it.name()));
    return Collections.max(allowed, untriedFirst.thenComparing(successors.ranking()));
  }

  private static Decision probe(
      Observation seen, Memory memory, Reason reason, List<Follower> voters, boolean repeated) {
    return new Decision(
        memory.retryingAt(reason, seen.nowMillis() + PROBE_MILLIS_MAX),
        new Action.Probe(reason, voters.stream().map(Follower::name).toList(), repeated));
  }

  private static Decision transfer(
      Observation seen, Memory memory, Reason reason, Follower successor) {
    long now = seen.nowMillis();
    // The successor must finish its current write, and then store the last entries and its vote.
    long diskMillis = Math.min(3 * successor.report().logWaitMillis(), DISK_MILLIS_MAX);
    long timeoutMillis = TRANSFER_MILLIS + diskMillis;
    // A leader that hangs may hold the lock that a transfer needs, so one long write isn't enough.
    long resignMillis = now + RESIGN_AFTER_MILLIS + (successor.report().slow() ? diskMillis : 0);
    Memory next =
        memory.afterMove(reason, now).transferringTo(successor.name(), now + timeoutMillis);
    return new Decision(
        reason.resignsIfTransferFails() ? next.resigningAt(reason, resignMillis) : next,
        new Action.Transfer(reason, successor.name(), timeoutMillis));
  }

  /** It is repeated until the term ends, because stepping down needs a lock. */
  private static Decision resign(
      Observation seen, Memory memory, Reason reason, boolean continued) {
    return new Decision(
        memory.resigningAt(reason, seen.nowMillis() + seen.timeouts().electionMillisMax()),
        new Action.Resign(reason, continued));
  }
}
