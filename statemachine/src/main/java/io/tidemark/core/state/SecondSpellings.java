package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * Records that a second spelling of a Redis key may become a counter. An upgraded cluster lacks
 * this row until an operator opts in, because its applications may rely on all spellings being one
 * counter.
 */
public record SecondSpellings() {

  /** Where the record is stored. */
  public static final TableId<OneRow, SecondSpellings> TABLE =
      new TableId<>("second_spellings", 80, FeatureLevel.KEY_SPELLINGS, 1);

  public static boolean areAllowed(View view) {
    return view.table(TABLE).get(OneRow.KEY) != null;
  }

  public static void allow(Transition transition) {
    transition.put(TABLE, OneRow.KEY, new SecondSpellings());
  }

  /** Allows them if the level has just risen in a cluster that has never served. */
  public static void allowIfNew(Transition transition, int levelBefore) {
    if (levelBefore == FeatureLevel.GENESIS
        && transition.featureLevel() >= FeatureLevel.KEY_SPELLINGS
        && transition.cluster().nextNamespaceNumber() == 2) { // Only "default" exists.
      allow(transition);
    }
  }
}
