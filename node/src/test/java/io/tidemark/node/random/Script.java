package io.tidemark.node.random;

import io.tidemark.core.value.FeatureLevel;
import java.util.List;

/**
 * The steps of one run.
 *
 * @param onDisk whether the state is in LMDB and RocksDB rather than in memory
 * @param level the feature level at which the cluster starts
 */
record Script(long seed, boolean onDisk, int level, List<Step> steps) {
  private static final int ON_DISK_EVERY = 10;

  static Script of(long seed) {
    Dice dice = new Dice(seed);
    int level = dice.percent(15) ? FeatureLevel.SERVED_MIN : FeatureLevel.LATEST;
    return new Script(
        seed, Math.floorMod(seed, ON_DISK_EVERY) == 0, level, new ScriptWriter(dice).write());
  }

  Script with(List<Step> others) {
    return new Script(seed, onDisk, level, others);
  }

  Script inMemory() {
    return new Script(seed, false, level, steps);
  }

  Script atLatestLevel() {
    return new Script(seed, onDisk, FeatureLevel.LATEST, steps);
  }
}
