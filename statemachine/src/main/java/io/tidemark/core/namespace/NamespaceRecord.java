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
 * What is stored of a namespace.
 *
 * @param number internal, never reused
 * @param generation grows with every change, starting at 1
 * @param reserved whether anything was ever reserved: then the rule's printing fields are frozen
 * @param deleted whether this is a tombstone
 * @param changeNonce nonce of the last change, so that its retry is recognised
 * @param changeIncarnation incarnation of the last change
 * @param changedMillis replicated time of the last change
 * @param closedMillis periods that ended until then stay closed if they have no line: it may have
 *     been forgotten
 * @param neverIssued whether an operator vouched that the cluster which this one was restored from
 *     never issued under the name: its lines begin at their start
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

  /** A namespace of which no line can have been forgotten, and nobody vouched for anything. */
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
   * Whether what decides printed IDs can never change: all kinds but sequences issue without asking
   * first.
   */
  public boolean isFrozen() {
    return reserved || rule.kind() != Kind.SEQUENCE;
  }

  /** The key of the record. */
  public NamespaceKey key() {
    return new NamespaceKey(tenant, name);
  }

  NamespaceRecord withReserved() {
    return reserved ? this : withReserved(neverIssued);
  }

  /** The same namespace in a restored cluster: it may have been used, and nobody's word counts. */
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
   * Where a line of the namespace begins that has no mark yet.
   *
   * @param floor of the cluster
   * @param period where the label's period lies by the proposer's tables
   */
  public long firstValueOf(
      EpochFloor floor, SequenceRule sequence, PeriodLabel label, TimeWindow period) {
    return neverIssued ? sequence.start() : LineStarts.firstValueOf(floor, sequence, label, period);
  }
}
