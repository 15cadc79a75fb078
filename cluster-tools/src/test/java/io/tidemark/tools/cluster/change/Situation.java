package io.tidemark.tools.cluster.change;

import static java.util.stream.Collectors.joining;

import io.tidemark.tools.cluster.change.Change.Part;
import io.tidemark.tools.cluster.change.LocalCluster.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A change of members with one fault. Its name is the components in order, such as {@code
 * add/3/join/joint-unsent/newcomer/restarts/plain}.
 *
 * @param voters the number of voters before the change
 */
record Situation(
    Change change, int voters, Part part, Step step, Victim victim, Fate fate, Setup setup) {

  /** The other changes write the same entries as these, so one step of each part is enough. */
  private static final Set<Change> WITH_EVERY_STEP =
      Set.of(Change.ADD, Change.PROMOTE, Change.REMOVE, Change.REPLACE_DEAD);

  /** Where a part of the change is stopped. "One" is the newcomer, or else a bystander. */
  enum Step {
    /** The command has not run yet. */
    BEFORE,
    /** The newcomer is admitted, and has no entry. */
    ADMITTED,
    JOINT_UNSENT,
    /** Only the way to the leaving voter is open. */
    JOINT_AT_LEAVER,
    JOINT_AT_ONE,
    JOINT_AT_OTHERS,
    FINAL_UNSENT,
    FINAL_AT_ONE,
    FINAL_AT_OTHERS;

    boolean isFinal() {
      return compareTo(FINAL_UNSENT) >= 0;
    }

    boolean isAtOne() {
      return this == JOINT_AT_LEAVER || this == JOINT_AT_ONE || this == FINAL_AT_ONE;
    }

    boolean isAtOthers() {
      return this == JOINT_AT_OTHERS || this == FINAL_AT_OTHERS;
    }
  }

  /** Who crashes at the step. */
  enum Victim {
    LEADER,
    NEWCOMER,
    LEAVER,
    BYSTANDER
  }

  /** When the victim comes back. */
  enum Fate {
    /** As soon as the others commit again, or have lost their leader for lack of a majority. */
    RESTARTS,
    /** After the change, and after so many others are lost that a majority needs it. */
    STAYS_AWAY,
    /** After all others, which learn what is committed, crash with it, restart and commit. */
    RESTARTS_LAST
  }

  /** Returns every combination that can happen. */
  static List<Situation> possible() {
    List<Situation> all = new ArrayList<>();
    for (Change change : Change.values()) {
      for (int voters : change.sizes()) {
        for (Part part : change.parts()) {
          for (Step step : Step.values()) {
            for (Victim victim : Victim.values()) {
              for (Fate fate : Fate.values()) {
                for (Setup setup : Setup.values()) {
                  all.add(new Situation(change, voters, part, step, victim, fate, setup));
                }
              }
            }
          }
        }
      }
    }
    return all.stream().filter(Situation::isPossible).toList();
  }

  private boolean isPossible() {
    if (change == Change.ADD_BESIDE_LISTENER) {
      return step == Step.BEFORE && victim == Victim.BYSTANDER && fate == Fate.STAYS_AWAY;
    }
    return hasStep() && hasVictim() && hasFate();
  }

  private boolean hasFate() {
    return switch (fate) {
      case RESTARTS -> true;
      case STAYS_AWAY -> canStayAway();
      case RESTARTS_LAST -> voters == 4 && victim == Victim.LEADER && step != Step.BEFORE;
    };
  }

  private boolean hasStep() {
    return switch (step) {
      case BEFORE -> part == change.parts().getFirst();
      case ADMITTED -> part == Part.JOIN;
      case JOINT_UNSENT -> true;
      case JOINT_AT_LEAVER -> hasRunningLeaver();
      // The last voter sends its final entry to nobody.
      default ->
          voters > 2
              || (voters == 1 && !step.isAtOthers() && !(part == Part.LEAVE && step.isFinal()));
    };
  }

  private boolean hasVictim() {
    return switch (victim) {
      case LEADER -> true;
      case NEWCOMER -> hasNewcomer() && (voters > 1 || part != Part.LEAVE);
      case LEAVER -> hasRunningLeaver();
      case BYSTANDER -> voters > 2;
    };
  }

  private boolean hasRunningLeaver() {
    return part == Part.LEAVE && !change.lacksAVoter();
  }

  /** Returns whether the newcomer gets the entries of this part. */
  boolean hasNewcomer() {
    return part != Part.LEAVE || change.parts().getFirst() == Part.JOIN;
  }

  private boolean canStayAway() {
    return change.toleratesALoss(voters)
        && victim != Victim.LEAVER
        && !(victim == Victim.NEWCOMER && step == Step.ADMITTED);
  }

  /** Returns whether no other situation leaves the nodes in much the same state. */
  boolean isDistinct() {
    if (setup == Setup.SECURED) {
      return voters == 3
          && part == Part.JOIN
          && step == Step.JOINT_UNSENT
          && victim == Victim.NEWCOMER
          && fate == Fate.RESTARTS
          && (change == Change.ADD || change.lacksAVoter());
    }
    if (step == Step.BEFORE) {
      return victim == Victim.BYSTANDER && fate == Fate.STAYS_AWAY;
    }
    boolean staysAwayIfItCan = fate == Fate.STAYS_AWAY || !canStayAway();
    if (voters == 5) {
      return step == Step.JOINT_UNSENT && victim == Victim.LEADER && staysAwayIfItCan;
    }
    boolean usualFate = victim == Victim.BYSTANDER ? staysAwayIfItCan : fate == Fate.RESTARTS;
    if (voters % 2 == 0) {
      // The old half has no majority to spare, so an election can need the leaving voter.
      return change == Change.REMOVE
          ? usualFate || victim == Victim.LEADER
          : usualFate && (step == Step.JOINT_UNSENT || step == Step.JOINT_AT_LEAVER);
    }
    if (step == Step.JOINT_AT_LEAVER) {
      return usualFate && victim == Victim.LEADER;
    }
    if (!WITH_EVERY_STEP.contains(change)) {
      return step == Step.JOINT_UNSENT && usualFate;
    }
    return switch (step) {
      case JOINT_UNSENT -> usualFate || staysAwayIfItCan;
      case ADMITTED -> usualFate && victim != Victim.BYSTANDER;
      case FINAL_UNSENT -> usualFate && victim != Victim.LEAVER;
      default -> usualFate && victim == Victim.LEADER;
    };
  }

  String name() {
    return Stream.of(change, voters, part, step, victim, fate, setup)
        .map(word -> word.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(joining("/"));
  }
}
