package io.tidemark.core.namespace;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The stored state of a namespace.
 *
 * @param number internal, never reused
 * @param generation starts at 1, or above those of the tenant's predecessor, and increases with
 *     every change
 * @param deleted whether this is a tombstone
 * @param changedMillis the replicated time of the last change
 * @param cosmeticChanges how many of the latest generations changed only its description or labels
 */
public record NamespaceRecord(
    TenantId tenant,
    NamespaceName name,
    long number,
    long generation,
    NamespaceRule rule,
    PastUse pastUse,
    boolean deleted,
    ProposalId lastChange,
    long changedMillis,
    FormerRetention formerRetention,
    long cosmeticChanges) {

  /**
   * What is known of the IDs that a namespace has issued. It outlasts a deletion.
   *
   * @param reserved whether any value was ever reserved, which freezes the fields that shape IDs
   * @param closedMillis periods that ended by this time and have no line stay closed, because their
   *     line may have been deleted
   * @param neverIssued whether an operator asserted that the cluster before a restore never issued
   *     IDs under this name, so that its lines skip no values
   * @param formerTemplates the templates that printed its older IDs, oldest first
   * @param spelling the only {@linkplain KeySpelling Redis key} that it serves; empty for every key
   *     that has its name
   * @param createdLate whether its name {@linkplain KeySpelling#isLate may be the hashed name} of a
   *     key that was already counting elsewhere
   */
  public record PastUse(
      boolean reserved,
      long closedMillis,
      boolean neverIssued,
      List<String> formerTemplates,
      String spelling,
      boolean createdLate) {

    public static final PastUse NONE = new PastUse(false, 0, false, List.of());

    public PastUse {
      formerTemplates = List.copyOf(formerTemplates);
    }

    /** Creates a record without a spelling. */
    public PastUse(
        boolean reserved, long closedMillis, boolean neverIssued, List<String> formerTemplates) {
      this(reserved, closedMillis, neverIssued, formerTemplates, "", false);
    }
  }

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, NamespaceRecord> TABLE = new TableId<>("namespaces", 1);

  /** Creates a record whose rule is wholly in force. */
  public NamespaceRecord(
      TenantId tenant,
      NamespaceName name,
      long number,
      long generation,
      NamespaceRule rule,
      PastUse pastUse,
      boolean deleted,
      ProposalId lastChange,
      long changedMillis) {
    this(
        tenant,
        name,
        number,
        generation,
        rule,
        pastUse,
        deleted,
        lastChange,
        changedMillis,
        FormerRetention.NONE,
        0);
  }

  /** Returns a namespace that no command has created. */
  public static NamespaceRecord of(
      NamespaceKey key, long number, long generation, NamespaceRule rule, PastUse pastUse) {
    return new NamespaceRecord(
        key.tenant(), key.name(), number, generation, rule, pastUse, false, ProposalId.NONE, 0);
  }

  /**
   * Returns whether the fields that shape IDs are immutable. Kinds other than sequences are frozen
   * from the start, because nodes issue them without a reservation in the namespace.
   */
  public boolean isFrozen() {
    return pastUse.reserved() || rule.kind() != Kind.SEQUENCE;
  }

  /** Returns whether it issues the same IDs as in an earlier generation, or is at that one. */
  public boolean issuesAs(long earlier) {
    return earlier <= generation && earlier >= generation - cosmeticChanges;
  }

  /** Returns whether it is as it was created, so that {@link #changedMillis} is that time. */
  public boolean isUnchanged(View view) {
    return generation == firstGeneration(view, tenant);
  }

  static long firstGeneration(View view, TenantId tenant) {
    return TenantRecord.predecessorOf(view, tenant).generation() + 1;
  }

  /** Returns the retention that is in force at a replicated time; 0 for ever. */
  public long retentionMillis(View view, long nowMillis) {
    return formerRetention.isInForce(view, nowMillis)
        ? formerRetention.millis()
        : rule.retentionMillis();
  }

  /** Returns whether a document is past the retention that is in force. */
  public boolean hasExpired(View view, long issuedMillis, long nowMillis) {
    long retentionMillis = retentionMillis(view, nowMillis);
    return retentionMillis > 0 && nowMillis - issuedMillis >= retentionMillis;
  }

  /** Returns a copy whose rule has its former retention again. */
  public NamespaceRecord withFormerRetention() {
    NamespaceRule former = rule.withRetention(formerRetention.millis());
    return new NamespaceRecord(
        tenant, name, number, generation, former, pastUse, deleted, lastChange, changedMillis);
  }

  /** Returns the version of the current template. */
  public int templateVersion() {
    return pastUse.formerTemplates().size();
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
    for (String template : pastUse.formerTemplates().subList(version, templateVersion())) {
      SequenceRule former =
          sequence.withTemplate(template, sequence.periods().reset(), sequence.periods().zone());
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
    return pastUse.reserved() ? this : withReserved(pastUse.neverIssued());
  }

  /**
   * Returns the record after a restore: it may have been used, and {@code neverIssued} is cleared.
   */
  public NamespaceRecord restored() {
    return withReserved(false);
  }

  private NamespaceRecord withReserved(boolean vouched) {
    PastUse used =
        new PastUse(
            true,
            pastUse.closedMillis(),
            vouched,
            pastUse.formerTemplates(),
            pastUse.spelling(),
            pastUse.createdLate());
    return new NamespaceRecord(
        tenant,
        name,
        number,
        generation,
        rule,
        used,
        deleted,
        lastChange,
        changedMillis,
        formerRetention,
        cosmeticChanges);
  }

  /** Visits a tenant's namespaces, deleted ones included, until the visitor returns false. */
  public static void scanTenant(
      View view, TenantId tenant, BiPredicate<NamespaceKey, NamespaceRecord> visitor) {
    view.table(TABLE)
        .scanGroup(NamespaceKey.first(tenant), key -> key.tenant().equals(tenant), visitor);
  }
}
