package io.tidemark.core.namespace;

import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;

/**
 * The stored state of a namespace.
 *
 * @param number internal, never reused
 * @param generation starts at 1 and increases with every change
 * @param reserved whether any value was ever reserved, which freezes the fields that shape IDs
 * @param deleted whether this is a tombstone
 * @param changeNonce the nonce of the last change, to recognize its retry
 * @param changeIncarnation the incarnation that proposed the last change
 * @param changedMillis the replicated time of the last change
 * @param closedMillis periods that ended by this time and have no line stay closed, because their
 *     line may have been deleted
 * @param neverIssued whether an operator asserted that the cluster before a restore never issued
 *     IDs under this name, so that its lines skip no values
 */
public record NamespaceRecord(
    TenantId tenant,
    NamespaceName name,
    long number,
    long generation,
    NamespaceRule rule,
    boolean reserved,
    boolean deleted,
    long changeNonce,
    IncarnationNumber changeIncarnation,
    long changedMillis,
    long closedMillis,
    boolean neverIssued) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, NamespaceRecord> TABLE = new TableId<>("namespaces", 1);

  /** Creates a record without closed periods and without the {@code neverIssued} assertion. */
  public NamespaceRecord(
      TenantId tenant,
      NamespaceName name,
      long number,
      long generation,
      NamespaceRule rule,
      boolean reserved,
      boolean deleted,
      long changeNonce,
      IncarnationNumber changeIncarnation,
      long changedMillis) {
    this(
        tenant,
        name,
        number,
        generation,
        rule,
        reserved,
        deleted,
        changeNonce,
        changeIncarnation,
        changedMillis,
        0,
        false);
  }

  /**
   * Returns whether the fields that shape IDs are immutable. Kinds other than sequences are frozen
   * from the start, because nodes issue them without a reservation in the namespace.
   */
  public boolean isFrozen() {
    return reserved || rule.kind() != Kind.SEQUENCE;
  }

  public NamespaceKey key() {
    return new NamespaceKey(tenant, name);
  }

  NamespaceRecord withReserved() {
    return reserved ? this : withReserved(neverIssued);
  }

  /**
   * Returns the record after a restore: it may have been used, and {@code neverIssued} is cleared.
   */
  public NamespaceRecord restored() {
    return withReserved(false);
  }

  private NamespaceRecord withReserved(boolean vouched) {
    return new NamespaceRecord(
        tenant,
        name,
        number,
        generation,
        rule,
        true,
        deleted,
        changeNonce,
        changeIncarnation,
        changedMillis,
        closedMillis,
        vouched);
  }

  /**
   * Returns the first value of a line that has no high-water mark yet.
   *
   * @param floor the cluster's floor
   * @param period the period's start and end according to the proposer's time zone data
   */
  public long firstValueOf(
      EpochFloor floor, SequenceRule sequence, PeriodLabel label, TimeWindow period) {
    return neverIssued ? sequence.start() : LineStarts.firstValueOf(floor, sequence, label, period);
  }
}
