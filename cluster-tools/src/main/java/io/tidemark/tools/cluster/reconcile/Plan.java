package io.tidemark.tools.cluster.reconcile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What can be done next to reach a target. It depends only on the roster, so a run can end at any
 * point and another can continue.
 *
 * <ol>
 *   <li>A listed member is removed only if it reports that it is empty, never because it is down.
 *       It comes back under its name, so no name is used up.
 *   <li>Unlisted voters are removed only once all listed nodes are voters, or to make room for one.
 *   <li>After every change, a majority of the voters is up.
 *   <li>Unlisted listeners are left as they are.
 * </ol>
 *
 * @param candidates the changes that are safe now, the best first. Only one may be made; then plan
 *     again
 * @param obstacles the differences that no change can resolve now
 */
record Plan(List<Change> candidates, List<String> obstacles) {

  Plan {
    candidates = List.copyOf(candidates);
    obstacles = List.copyOf(obstacles);
  }

  static Plan of(WantedVoters target, Roster roster) {
    String joining = roster.joining();
    if (joining != null) {
      return new Plan(List.of(), List.of(joining + " is catching up"));
    }
    List<Change> changes = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    target.voters().forEach((name, address) -> listed(name, address, roster, changes, obstacles));
    // Completing one rejoin comes before beginning the next.
    changes.sort(Comparator.comparing(Change::action));
    boolean complete = changes.isEmpty() && obstacles.isEmpty();
    boolean needsRoom =
        roster.voters().size() >= WantedVoters.VOTERS_MAX
            && changes.removeIf(change -> change.action() != Change.Action.REMOVE_EMPTY);
    if (target.removes() && (complete || needsRoom)) {
      unlisted(target, roster, changes, obstacles);
    } else if (needsRoom) {
      obstacles.add(
          "the cluster has %d voters, which is the limit; remove one first"
              .formatted(WantedVoters.VOTERS_MAX));
    }
    return new Plan(changes, obstacles);
  }

  /** Returns all changes up to the target or the first obstacle, assuming that each succeeds. */
  static Plan forecast(WantedVoters target, Roster roster) {
    List<Change> changes = new ArrayList<>();
    Roster next = roster;
    Plan plan = of(target, next);
    while (!plan.candidates.isEmpty()) {
      changes.add(plan.candidates.getFirst());
      next = next.after(changes.getLast());
      plan = of(target, next);
    }
    return new Plan(changes, plan.obstacles);
  }

  boolean isReached() {
    return candidates.isEmpty() && obstacles.isEmpty();
  }

  private static void listed(
      String name, String address, Roster roster, List<Change> changes, List<String> obstacles) {
    Roster.Entry member = roster.member(name).orElse(null);
    if (member == null) {
      changes.add(new Change(Change.Action.ADD, name, address));
    } else if (!member.address().equals(address)) {
      obstacles.add(
          "%s is a member at %s, not at %s; correct the list, or run: tidemark member move %s %s"
              .formatted(name, member.address(), address, name, address));
    } else if (member.state() == Roster.State.EMPTY) {
      changes.add(new Change(Change.Action.REMOVE_EMPTY, name, address));
    } else if (!member.votes() && member.isUp()) {
      changes.add(new Change(Change.Action.PROMOTE, name, address));
    } else if (!member.votes()) {
      obstacles.add("%s is a listener and is down; start it".formatted(name));
    }
  }

  /** Plans the removal of one voter: one that is down if possible, which costs no redundancy. */
  private static void unlisted(
      WantedVoters target, Roster roster, List<Change> changes, List<String> obstacles) {
    Roster.Entry leaving =
        roster.voters().stream()
            .filter(voter -> !target.lists(voter.name()))
            .min(
                Comparator.comparing(Roster.Entry::isUp)
                    .thenComparing(voter -> voter.name().equals(roster.leader()))
                    .thenComparing(Roster.Entry::name, Comparator.reverseOrder()))
            .orElse(null);
    if (leaving == null) {
      return;
    }
    List<Roster.Entry> staying =
        roster.voters().stream().filter(voter -> target.lists(voter.name())).toList();
    Change removal = new Change(Change.Action.REMOVE, leaving.name(), leaving.address());
    if (!Roster.hasMajority(staying) || !Roster.hasMajority(roster.after(removal).voters())) {
      obstacles.add(
          "%s stays until a majority of the listed voters %s is up"
              .formatted(leaving.name(), target.voters().keySet()));
      return;
    }
    if (!target.lists(roster.leader())) {
      staying.stream()
          .filter(Roster.Entry::isUp)
          .map(voter -> new Change(Change.Action.TRANSFER_LEADER, voter.name(), voter.address()))
          .forEach(changes::add);
    }
    changes.add(removal);
  }
}
