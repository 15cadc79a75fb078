package io.tidemark.core.value;

/**
 * The feature levels of a cluster. A level enables commands, tables and rules once every voter runs
 * a version that supports it.
 */
public final class FeatureLevel {

  /**
   * The level at which every cluster starts, whichever version forms it. It must never change, or
   * two versions would replay the same log to different states.
   */
  public static final int GENESIS = 2;

  /**
   * The minimum level of a restored cluster. A version that doesn't know the epoch floor must not
   * apply its log.
   */
  public static final int FLOOR = 3;

  /** Enables keys, tenants, idempotent requests, transactions, leases and events. */
  public static final int ACCESS = 5;

  /** Enables the rules of the registry. Entries logged below it replay as they were decided. */
  public static final int REGISTRY = 6;

  /**
   * Enables the checks that keep a rule consistent with what its namespace has stored: former
   * templates, series and acknowledged skips.
   */
  public static final int CONSISTENT_RULES = 7;

  /** Enables the record of the sequences that were unused in a restored backup. */
  public static final int UNUSED_SEQUENCES = 7;

  /** Enables the caller's scope in commits, cancellations and new compensations. */
  public static final int SCOPED_COMMANDS = 7;

  /** Enables importing a transaction as cancelled. */
  public static final int CANCELLED_IMPORTS = 7;

  /** The highest level that this version supports. */
  public static final int LATEST = 7;

  private FeatureLevel() {}
}
