package io.tidemark.node.cluster.leadership;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.node.cluster.leadership.Situation.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Draws situations in which many conditions come and go for five minutes, and some stay. */
final class Histories {

  private Histories() {}

  static Situation of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int voters = random.nextBoolean() ? 3 : 5;
    List<Fault> faults = new ArrayList<>();
    for (int left = random.nextInt(3, 13); left > 0; left--) {
      Condition condition = anyOf(Condition.values(), random);
      long fromMillis = random.nextLong(2_400) * ProgressWatch.POLL_MILLIS;
      Fault fault = Fault.of(condition, members(voters, random)).from(fromMillis);
      boolean stays = left <= 2 && random.nextBoolean();
      faults.add(
          stays
              ? fault
              : fault.until(fromMillis + random.nextLong(1, 600) * ProgressWatch.POLL_MILLIS));
    }
    ArchiveMode archive = anyOf(ArchiveMode.values(), random);
    return new Situation(voters, archive, random.nextInt(4) == 0, seed, faults);
  }

  private static <T> T anyOf(T[] choices, SplittableRandom random) {
    return choices[random.nextInt(choices.length)];
  }

  private static Integer[] members(int voters, SplittableRandom random) {
    return random.nextInt(4) == 0
        ? Pairs.allExcept(random.nextInt(voters + 1), voters)
        : new Integer[] {random.nextInt(1, voters + 1)};
  }
}
