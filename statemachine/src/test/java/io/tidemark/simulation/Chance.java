package io.tidemark.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** The source of all randomness in a run. The same seed produces the same values. */
public final class Chance {

  private final SplittableRandom random;

  public Chance(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** From {@code min} to {@code max}, both inclusive. */
  public long between(long min, long max) {
    return random.nextLong(min, max + 1);
  }

  /** From {@code min} to {@code max}, both inclusive. */
  public int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  /** Returns true with the given probability in percent. */
  public boolean percent(int share) {
    return random.nextInt(100) < share;
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  public long anyLong() {
    return random.nextLong();
  }
}
