package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.NO_ARCHIVE;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.node.cluster.leadership.Situation.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Enumerates the situations with two conditions. */
final class Pairs {

  private Pairs() {}

  /**
   * Returns every pair, in each mode of the archive that matters to it.
   *
   * @param delayMillis how long after the first condition the second begins; may be negative
   */
  static List<Situation> of(int voters, long delayMillis, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Situation> situations = new ArrayList<>();
    for (List<Fault> pair : pairs(voters)) {
      boolean needsArchive = pair.stream().anyMatch(fault -> fault.condition() == NO_ARCHIVE);
      for (ArchiveMode mode :
          needsArchive ? List.of(ArchiveMode.SYNC, ArchiveMode.ASYNC) : List.of(ArchiveMode.OFF)) {
        Fault first = pair.getFirst().from(Math.max(0, -delayMillis));
        Fault second = pair.getLast().from(Math.max(0, delayMillis));
        situations.add(Situation.of(voters, first, second).with(mode).withSeed(random.nextLong()));
      }
    }
    return situations;
  }

  private static List<List<Fault>> pairs(int voters) {
    List<Fault> faults = faults(voters);
    List<List<Fault>> pairs = new ArrayList<>();
    for (int i = 0; i < faults.size(); i++) {
      Fault first = faults.get(i);
      for (Fault second : faults.subList(i, faults.size())) {
        pairs.add(List.of(first, second));
        if (first.members().equals(List.of(2)) && second.members().equals(List.of(2))) {
          pairs.add(List.of(first, Fault.of(second.condition(), 3)));
        }
      }
    }
    return pairs;
  }

  /** Each condition affects the leader or a follower. Some can also be shared. */
  private static List<Fault> faults(int voters) {
    List<Fault> faults = new ArrayList<>();
    for (Condition condition : Condition.values()) {
      boolean followsLeadership =
          condition == Condition.OVERLOADED_AS_LEADER || condition == Condition.CRAWLS_AS_LEADER;
      if (!followsLeadership) {
        faults.add(Fault.of(condition, 1));
        faults.add(Fault.of(condition, 2));
      }
      if (followsLeadership || condition.kind == Condition.Kind.DISK) {
        faults.add(Fault.of(condition, allExcept(0, voters)));
      }
      if (condition == NO_ARCHIVE || condition == DRAINED) {
        for (int spared = 0; spared <= 2; spared++) {
          faults.add(Fault.of(condition, allExcept(spared, voters)));
        }
      }
    }
    return faults;
  }

  static Integer[] allExcept(int spared, int voters) {
    return IntStream.rangeClosed(1, voters)
        .filter(number -> number != spared)
        .boxed()
        .toArray(Integer[]::new);
  }
}
