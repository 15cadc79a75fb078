package io.tidemark.core.value;

/**
 * The feature levels of a cluster. A level enables commands, tables and rules once every voter runs
 * a version that supports it.
 */
public final class FeatureLevel {

  /**
   * The feature level at which every cluster begins, whatever version forms it: what the first
   * release knew. It never changes, or two versions would replay one log to different states.
   */
  public static final int GENESIS = 2;

  /**
   * The feature level of a restored cluster: a version that doesn't know {@code EpochFloor} must
   * not apply its log.
   */
  public static final int FLOOR = 3;

  /** From which on a cluster knows keys and tenants. */
  public static final int ACCESS = 5;

  /** Enables the rules of the registry. Entries logged below it replay as they were decided. */
  public static final int REGISTRY = 6;

  /** The highest feature level that this version knows. */
  public static final int LATEST = REGISTRY;

  private FeatureLevel() {}
}
