package io.tidemark.core.value;

/**
 * The feature levels of a cluster. A level enables commands, tables and rules once every voter runs
 * a version that supports it. Entries logged below it replay as they were decided.
 *
 * <p>Each feature has its own constant. Features that were released together share a level.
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

  /** Enables API keys, tokens and tenants. */
  public static final int ACCESS = 5;

  /** Enables idempotency keys and refs. */
  public static final int IDEMPOTENCY = 5;

  /** Enables gapless sequences and the record of their gaps. */
  public static final int GAPLESS = 5;

  /** Enables transactions. */
  public static final int TRANSACTIONS = 5;

  /** Enables compensations and their destinations. */
  public static final int COMPENSATIONS = 5;

  /** Enables leases and worker pools. */
  public static final int LEASES = 5;

  /** Enables events. */
  public static final int EVENTS = 5;

  /**
   * Enables the register of documents: refs of every kind, dates, series, skips and cancellations.
   */
  public static final int REGISTER = 6;

  /** Enables a namespace's retention of documents. */
  public static final int RETENTION = 6;

  /** Enables replacing a template that has been used. */
  public static final int TEMPLATE_CHANGES = 6;

  /** Enables a restore's bounds and holds for single namespaces. */
  public static final int RESTORE_BY_NAMESPACE = 6;

  /** Enables transactions without items, and items of any kind or with a date or a series. */
  public static final int EXTENDED_ITEMS = 6;

  /** Enables the numbers that distinguish attempts with the same transaction ID. */
  public static final int TRANSACTION_ATTEMPTS = 6;

  /** Enables keeping committed transactions. */
  public static final int TRANSACTION_ARCHIVE = 6;

  /** Enables the caller's scope in the command that voids a transaction. */
  public static final int SCOPED_VOIDS = 6;

  /** Enables saga IDs that depend on the cluster secret. */
  public static final int SECRET_SAGA_IDS = 6;

  /** Enables {@code Retry-After} and a minimum jitter between a compensation's calls. */
  public static final int COMPENSATION_BACKOFF = 6;

  /** Enables the sweep that deletes finished compensations. */
  public static final int COMPENSATION_SWEEP = 6;

  /**
   * Enables advancing replicated time by the clocks in every entry, and using it in all records.
   */
  public static final int ENTRY_CLOCKS = 6;

  /** Enables ranges of worker numbers. */
  public static final int WORKER_RANGES = 6;

  /**
   * Enables the roles {@code cluster-auditor} and {@code backup}, and the check that only the
   * default tenant has cluster-wide roles.
   */
  public static final int CLUSTER_ROLES = 6;

  /** Enables rejecting a token issuer whose subjects overlap with another's. */
  public static final int TOKEN_ISSUER_OVERLAP_CHECK = 6;

  /** Enables more than 16 keys for a token issuer. */
  public static final int MORE_TOKEN_ISSUER_KEYS = 6;

  /** Enables deleting the namespace {@code default} outside the default tenant. */
  public static final int DELETABLE_DEFAULT_NAMESPACE = 6;

  /** Enables adjustable limits of the history. */
  public static final int HISTORY_LIMITS = 6;

  /** Enables emitting reservation summaries in batches when there are many. */
  public static final int BATCHED_SUMMARIES = 6;

  /** Enables snapshots with a checkpoint of the history. */
  public static final int CHECKPOINTS = 6;

  /** Enables encryption at rest. */
  public static final int ENCRYPTION = 6;

  /** Enables issuers, the nodes without a vote. */
  public static final int ISSUERS = 6;

  /**
   * Enables the checks that keep a rule consistent with what its namespace has stored: former
   * templates, series and acknowledged skips.
   */
  public static final int CONSISTENT_RULES = 7;

  /** Enables the record of the sequences that were unused in a restored backup. */
  public static final int UNUSED_SEQUENCES = 7;

  /** Enables allowing for where a lost cluster, itself restored, may have started a line. */
  public static final int LOST_LINE_STARTS = 7;

  /** Enables the caller's scope in commits, cancellations and new compensations. */
  public static final int SCOPED_COMMANDS = 7;

  /** Enables importing a transaction as cancelled. */
  public static final int CANCELLED_IMPORTS = 7;

  /** Enables imports that complete recorded documents, and reasons and stated dates in rows. */
  public static final int IMPORT_UPDATES = 7;

  /** Enables cancelling a document by its ID, and recording when and by whom it was cancelled. */
  public static final int CANCEL_BY_ID = 7;

  /** Enables documents that correct another. */
  public static final int CORRECTIONS = 7;

  /** Enables giving a reason for skipped numbers. */
  public static final int GAP_REASONS = 7;

  /** Enables a rule's allowed series and maximum length. */
  public static final int ID_RESTRICTIONS = 7;

  /** Enables a time zone for a sequence that has no periods and prints no date. */
  public static final int ZONE_WITHOUT_RESET = 7;

  /** Enables the record of series that share a counter. */
  public static final int SHARED_SERIES = 7;

  /** Enables the archive. A leader of an earlier version would reply without waiting for it. */
  public static final int ARCHIVE = 8;

  /**
   * Enables protecting open transactions from a new template that is not repeatable, and from a
   * lower maximum in a past period.
   */
  public static final int RULE_CHANGE_CHECKS = 9;

  /** Enables recording the template of the values that a new line skips after a restore. */
  public static final int RESTORED_GAP_TEMPLATES = 9;

  /** Enables holding replicated time when a majority's clocks jump ahead. */
  public static final int TIME_STEP_LIMIT = 10;

  /** Enables the record of the locations at which voters may write the archive. */
  public static final int ARCHIVE_LOCATIONS = 10;

  /** Enables marking an attempt that is opened repeatedly, and the void that spares it. */
  public static final int SHARED_ATTEMPTS = 10;

  /** Enables closing a namespace's books up to a date. */
  public static final int CLOSED_BOOKS = 10;

  /** Enables committing a dated transaction of a gapless sequence after its period has ended. */
  public static final int LATE_COMMITS = 10;

  /** Enables refusing a new correction of a document whose namespace is deleted. */
  public static final int CHECKED_CORRECTIONS = 10;

  /** Enables a token issuer's required claims, and {@code client_id} in place of an audience. */
  public static final int TOKEN_CLAIMS = 10;

  /** Enables renewing a token issuer's keys within a minute of their last change. */
  public static final int PROMPT_KEY_RENEWAL = 10;

  /** Enables removing a tenant's token issuers when it is deleted or its name is used again. */
  public static final int TOKEN_ISSUER_REMOVAL = 11;

  /** Enables the wait before a shorter retention takes effect. */
  public static final int DELAYED_RETENTION = 11;

  /** Enables imports that replace dates and reasons, and reverse imported cancellations. */
  public static final int IMPORT_OVERWRITES = 11;

  /** Enables replaying a transaction that is opened again with another date. */
  public static final int RETRIES_WITH_OTHER_DATES = 11;

  /** Enables the count of open transactions by date, which closing the books checks. */
  public static final int OPEN_DATES = 11;

  /** Enables refusing a date that a node chose as the present one, once it has ended. */
  public static final int DATE_ENDS = 11;

  /** Enables the higher limits of tenants and destinations, and the index of keys by tenant. */
  public static final int MANY_TENANTS = 11;

  /** Enables giving a template back to a used sequence whose template was removed. */
  public static final int RESTORED_TEMPLATES = 11;

  /** Enables suspending, undeleting and purging a tenant, and clearing a name that is reused. */
  public static final int TENANT_STATES = 11;

  /** Enables refusing a Redis {@code SET} at the limit of gap records. */
  public static final int LIMITED_SET_GAPS = 11;

  /** Enables counting each tenant's documents, imports and transactions by day. */
  public static final int TENANT_USAGE = 11;

  /** Enables snowflake layouts with more than 22 worker bits. */
  public static final int WIDE_WORKERS = 11;

  /** Enables {@code base27} in templates. */
  public static final int BASE27 = 11;

  /** Enables making an imported cancellation final by cancelling again. */
  public static final int CONFIRMED_CANCELLATIONS = 12;

  /** Enables comparing an overwritten date with the numbers of undecided transactions. */
  public static final int UNDECIDED_DATES = 12;

  /** Enables refusing a suspended tenant's Redis {@code SET}. */
  public static final int SUSPENDED_SETS = 12;

  /** Enables enforcing access in a restored cluster whose backup has keys but doesn't need them. */
  public static final int ENFORCED_RESTORES = 13;

  /** Enables a restore's holds on all namespaces, and resuming them by pattern. */
  public static final int DEFAULT_HOLDS = 13;

  /** Enables passing a key's expiry, networks and rate on to the access that it hands out. */
  public static final int INHERITED_RESTRICTIONS = 13;

  /** Enables keeping a transaction within the scope of the key that opened it. */
  public static final int TRANSACTION_OWNERS = 13;

  /** Enables recording that a transaction was reopened, after which commands need its attempt. */
  public static final int REOPENED_TRANSACTIONS = 13;

  /** Enables holding a step of replicated time because the voters saw their clocks jump. */
  public static final int CLOCK_LEADS = 13;

  /** Enables keeping what a write omits: atomically, and also the range of a worker pool. */
  public static final int KEPT_FIELDS = 13;

  /** Enables explaining a gap only if nobody else has. */
  public static final int KEPT_GAP_REASONS = 13;

  /** Enables the role {@code counter}. */
  public static final int COUNTER_ROLE = 13;

  /** Enables refusing a token issuer that is known to admit strangers. */
  public static final int SHARED_AUDIENCE_CHECK = 13;

  /** Enables keeping only the newest range of a {@code monotonic} line, and samples of its use. */
  public static final int SAMPLED_LINES = 13;

  /** Enables remembering a Redis key's exact spelling. */
  public static final int KEY_SPELLINGS = 13;

  /** Enables preconditions on changes to tenants and token issuers. */
  public static final int ACCESS_PRECONDITIONS = 14;

  /** Enables refusing a new namespace that would take a Redis key from its counter. */
  public static final int GUARDED_HASHED_NAMES = 14;

  /** Enables counting a new key's IDs against the rate of the key that created it. */
  public static final int SHARED_RATES = 14;

  /** Enables keeping the old secret of a key that rotates itself, until the new one is used. */
  public static final int CONFIRMED_SECRETS = 14;

  /** Enables idempotency keys for creating and rotating API keys. */
  public static final int IDEMPOTENT_KEY_CHANGES = 14;

  /** Enables counters without range records, and reservations that respect the leader's range. */
  public static final int DIRECT_INCREMENTS = 14;

  /** Enables unprinted series. */
  public static final int UNPRINTED_SERIES = 14;

  /** Enables reserving by a rule whose description or labels have changed since. */
  public static final int COSMETIC_CHANGES = 14;

  /** Enables the kind {@code timestamp}. */
  public static final int TIMESTAMPS = 14;

  /** Enables the changed fields in events, and ignoring a write that changes nothing. */
  public static final int DESCRIBED_CHANGES = 14;

  /** Enables audit events for changes of leader. */
  public static final int LEADER_EVENTS = 14;

  /** Enables the roles {@code config-reader} and {@code config-writer}. */
  public static final int CONFIG_ROLES = 14;

  /** Enables changing an API key without a new secret. */
  public static final int KEY_UPDATES = 14;

  /**
   * The lowest level at which a node serves: that of the previous release. Only the core must know
   * the levels below it, to replay old logs.
   */
  public static final int SERVED_MIN = 13;

  /** The highest level that this version supports. */
  public static final int LATEST = 14;

  private FeatureLevel() {}

  /** Returns the message for a command that needs a higher level than the cluster has. */
  public static String tooLow(int needed, int level) {
    return "the command needs feature level %d, the cluster is at %d; upgrade every member and finish the upgrade first"
        .formatted(needed, level);
  }
}
