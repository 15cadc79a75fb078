package io.tidemark.node.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.formation.RollbackModel.Disk;
import io.tidemark.node.cluster.formation.RollbackModel.Entry;
import io.tidemark.node.cluster.formation.RollbackModel.Exit;
import io.tidemark.node.cluster.formation.RollbackModel.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every way in which disks can go back to a snapshot, while other voters are down, behind or cut
 * off. Nodes return in the order of their names. They differ only in their fates, so that covers
 * every order.
 */
final class RollbackEnumerationTest {

  private enum Fate {
    /** Went down before the snapshots, and returns. */
    BEHIND,
    /** Loses power, and returns. */
    INTACT,
    KEEPS_RUNNING,
    /** Keeps running, and returns from a partition. */
    CUT_OFF,
    DATA_ROLLED_BACK,
    /** With its state directory. */
    MACHINE_ROLLED_BACK;

    boolean hasEvidence() {
      return this == INTACT || this == KEEPS_RUNNING || this == CUT_OFF;
    }

    boolean isRolledBack() {
      return this == DATA_ROLLED_BACK || this == MACHINE_ROLLED_BACK;
    }
  }

  private enum Twist {
    /** So that the snapshots lack whole processes, and a term. */
    RESTART_AFTER_THE_SNAPSHOTS,
    /** So that an older copy starts again with a log that has outgrown the evidence. */
    RESTART_AFTER_EACH_RETURN,
    /** So that they can't be asked. They return last. */
    OLDER_COPIES_CRASH_BEFORE_THE_EVIDENCE_RETURNS
  }

  private enum Result {
    NO_REPEAT,
    REPEATS_END_WHEN_THE_EVIDENCE_RETURNS,
    NO_EVIDENCE_IS_LEFT
  }

  @Test
  void oneVoter() {
    assertEquals(Set.of(Result.NO_REPEAT, Result.NO_EVIDENCE_IS_LEFT), enumerate(1).keySet());
  }

  @Test
  void threeVoters() {
    assertEquals(EnumSet.allOf(Result.class), enumerate(3).keySet());
  }

  @Test
  @Tag("release")
  void fiveVoters() {
    assertEquals(EnumSet.allOf(Result.class), enumerate(5).keySet());
  }

  private static Map<Result, Integer> enumerate(int voters) {
    Map<Result, Integer> results = new EnumMap<>(Result.class);
    for (List<Fate> fates : fates(voters)) {
      if (2 * Collections.frequency(fates, Fate.BEHIND) > voters) {
        continue; // Nothing is committed after the snapshots.
      }
      for (List<Twist> twists : subsets(List.of(Twist.values()))) {
        results.merge(new Situation(fates, twists).run(), 1, Integer::sum);
      }
    }
    int situations = results.values().stream().mapToInt(Integer::intValue).sum();
    System.out.printf("%d voters: %d situations: %s%n", voters, situations, results);
    return results;
  }

  private static List<List<Twist>> subsets(List<Twist> twists) {
    return twists.isEmpty()
        ? List.of(List.of())
        : subsets(twists.subList(1, twists.size())).stream()
            .flatMap(rest ->
                Stream.of(
                    rest, Stream.concat(Stream.of(twists.getFirst()), rest.stream()).toList()))
            .toList();
  }

  private static List<List<Fate>> fates(int voters) {
    return voters == 0
        ? List.of(List.of())
        : fates(voters - 1).stream()
            .flatMap(first ->
                Stream.of(Fate.values())
                    .map(last -> Stream.concat(first.stream(), Stream.of(last)).toList()))
            .toList();
  }

  private static final class Situation {
    private final List<Fate> fates;
    private final List<Twist> twists;
    private final RollbackModel model;
    private List<Entry> issued = List.of();
    private boolean evidenceIsBack;
    private boolean repeated;

    Situation(List<Fate> fates, List<Twist> twists) {
      this.fates = fates;
      this.twists = twists;
      this.model = new RollbackModel(fates.size());
    }

    Result run() {
      rollBack();
      evidenceIsBack = fates.contains(Fate.KEEPS_RUNNING);
      List<Machine> crashed = new ArrayList<>();
      for (Machine machine : model.machines) {
        if (twists.contains(Twist.OLDER_COPIES_CRASH_BEFORE_THE_EVIDENCE_RETURNS)
            && fateOf(machine).hasEvidence()) {
          List<Machine> copies =
              with(Fate.MACHINE_ROLLED_BACK).stream().filter(each -> each.runsRaft).toList();
          copies.forEach(model::stop);
          crashed.addAll(copies);
        }
        bringBack(machine);
      }
      crashed.forEach(this::bringBack);
      checkTheEnd();
      if (!repeated) {
        return Result.NO_REPEAT;
      }
      return evidenceIsBack
          ? Result.REPEATS_END_WHEN_THE_EVIDENCE_RETURNS
          : Result.NO_EVIDENCE_IS_LEFT;
    }

    private void rollBack() {
      model.machines.forEach(model::start);
      model.meet();
      assertNotNull(model.serve(2));
      with(Fate.BEHIND).forEach(model::stop);
      Map<Machine, Disk> disks = new HashMap<>();
      Map<Machine, @Nullable Sighting> records = new HashMap<>();
      for (Machine machine : model.machines) {
        disks.put(machine, machine.disk);
        records.put(machine, machine.record);
      }
      if (twists.contains(Twist.RESTART_AFTER_THE_SNAPSHOTS)) {
        restart(model.machines);
      }
      issued = Objects.requireNonNull(model.serve(3));
      for (Machine machine : model.machines) {
        Fate fate = fateOf(machine);
        machine.cutOff = fate == Fate.CUT_OFF;
        if (fate != Fate.KEEPS_RUNNING && fate != Fate.CUT_OFF) {
          model.stop(machine);
        }
        if (fate.isRolledBack()) {
          machine.disk = Objects.requireNonNull(disks.get(machine));
        }
        if (fate == Fate.MACHINE_ROLLED_BACK) {
          machine.record = records.get(machine);
        }
      }
    }

    private void bringBack(Machine machine) {
      machine.cutOff = false;
      if (machine.process == null) {
        model.start(machine);
      }
      evidenceIsBack |= fateOf(machine).hasEvidence();
      serve();
      if (twists.contains(Twist.RESTART_AFTER_EACH_RETURN)) {
        restart(model.machines.stream().filter(each -> !fateOf(each).hasEvidence()).toList());
        serve();
      }
    }

    private void restart(List<Machine> machines) {
      List<Machine> running = machines.stream().filter(each -> each.runsRaft).toList();
      running.forEach(model::stop);
      running.forEach(model::start);
      model.meet();
    }

    private void serve() {
      model.meet();
      List<Entry> log = model.serve(4);
      if (log == null || log.containsAll(issued)) {
        return;
      }
      repeated = true;
      assertFalse(evidenceIsBack, this::toString);
    }

    private void checkTheEnd() {
      for (Machine machine : model.machines) {
        Fate fate = fateOf(machine);
        if (fate.hasEvidence()) {
          assertTrue(machine.disk.log().containsAll(issued), this::toString);
        }
        if (fate == Fate.DATA_ROLLED_BACK || (fate.isRolledBack() && evidenceIsBack && !repeated)) {
          assertFalse(machine.runsRaft, this::toString);
        }
        if (!fate.isRolledBack()) {
          assertNotEquals(Exit.OLDER_COPY, machine.exit, this::toString);
          if (!repeated) {
            assertNull(machine.exit, this::toString);
          }
        }
      }
      if (!repeated && model.isMajority(fates.stream().filter(f -> !f.isRolledBack()).count())) {
        assertNotNull(model.serve(1), this::toString);
      }
    }

    private List<Machine> with(Fate fate) {
      return model.machines.stream().filter(machine -> fateOf(machine) == fate).toList();
    }

    private Fate fateOf(Machine machine) {
      return fates.get(model.machines.indexOf(machine));
    }

    @Override
    public String toString() {
      return fates + " with " + twists;
    }
  }
}
