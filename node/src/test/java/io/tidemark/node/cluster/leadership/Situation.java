package io.tidemark.node.cluster.leadership;

import io.tidemark.core.archive.ArchiveMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What happens to a simulated cluster. At time 0, n1 has been leading for a while.
 *
 * @param idle whether an entry is written only every five seconds, instead of five per second
 * @param seed chooses the election timeouts, and when each member sends its reports
 */
record Situation(int voters, ArchiveMode archive, boolean idle, long seed, List<Fault> faults) {

  static final long FOREVER = Long.MAX_VALUE;

  /**
   * @param members their numbers, from 1
   */
  record Fault(Condition condition, List<Integer> members, long fromMillis, long untilMillis) {

    static Fault of(Condition condition, Integer... members) {
      return new Fault(condition, Arrays.asList(members), 0, FOREVER);
    }

    Fault from(long millis) {
      return new Fault(condition, members, millis, untilMillis);
    }

    Fault until(long millis) {
      return new Fault(condition, members, fromMillis, millis);
    }

    boolean affects(int member, long nowMillis) {
      return fromMillis <= nowMillis && nowMillis < untilMillis && members.contains(member);
    }

    @Override
    public String toString() {
      return "%s on %s from %d%s"
          .formatted(
              condition,
              members.stream().map(number -> "n" + number).collect(Collectors.joining("+")),
              fromMillis,
              untilMillis == FOREVER ? "" : " until " + untilMillis);
    }
  }

  /** Returns a busy cluster without an archive. */
  static Situation of(int voters, Fault... faults) {
    return new Situation(voters, ArchiveMode.OFF, false, 0, List.of(faults));
  }

  Situation with(ArchiveMode mode) {
    return new Situation(voters, mode, idle, seed, faults);
  }

  Situation withSeed(long chosen) {
    return new Situation(voters, archive, idle, chosen, faults);
  }

  boolean has(Condition condition) {
    return faults.stream().anyMatch(fault -> fault.condition() == condition);
  }

  /** Returns the times at which a fault begins or ends. */
  List<Long> changes() {
    List<Long> changes = new ArrayList<>();
    for (Fault fault : faults) {
      changes.add(fault.fromMillis());
      if (fault.untilMillis() != FOREVER) {
        changes.add(fault.untilMillis());
      }
    }
    return changes.stream().distinct().sorted().toList();
  }
}
