package io.tidemark.core.namespace;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.List;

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
 * @param formerTemplates the templates that printed its older IDs, oldest first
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
    boolean neverIssued,
    List<String> formerTemplates) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, NamespaceRecord> TABLE = new TableId<>("namespaces", 1);

  public NamespaceRecord {
    formerTemplates = List.copyOf(formerTemplates);
  }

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
        false,
        List.of());
  }

  /**
   * Returns whether the fields that shape IDs are immutable. Kinds other than sequences are frozen
   * from the start, because nodes issue them without a reservation in the namespace.
   */
  public boolean isFrozen() {
    return reserved || rule.kind() != Kind.SEQUENCE;
  }

  /** Returns the version of the current template. */
  public int templateVersion() {
    return formerTemplates.size();
  }

  /**
   * Returns the rule that prints the IDs of a template version.
   *
   * <p>Below {@link FeatureLevel#CONSISTENT_RULES}, an unused namespace could keep a former
   * template and then change its periods. Such a template has printed nothing and may no longer be
   * valid, so the next version stands in for it.
   *
   * @throws IllegalArgumentException if this is not a sequence, or has no such version
   */
  public SequenceRule sequenceAt(int version) {
    SequenceRule sequence = rule.sequence();
    if (sequence == null || version < 0 || version > templateVersion()) {
      throw new IllegalArgumentException(
          "namespace %s has no template of version %d".formatted(name, version));
    }
    for (String template : formerTemplates.subList(version, templateVersion())) {
      SequenceRule former = sequence.withTemplate(template, sequence.reset(), sequence.zone());
      if (former.hasValidTemplate()) {
        return former;
      }
    }
    return sequence;
  }

  /** Returns whether this is a sequence in mode {@code gapless}. */
  public boolean isGapless() {
    SequenceRule sequence = rule.sequence();
    return sequence != null && sequence.mode() == SequenceMode.GAPLESS;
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
        vouched,
        formerTemplates);
  }
}
