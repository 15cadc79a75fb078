package io.tidemark.core.namespace;

import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.period.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Decides the creation, change and deletion of namespaces. */
public final class NamespaceRules {

  /** Reads what a namespace holds, which higher packages store. */
  public interface Contents {
    /** Returns how many values the fullest open line would have left under a new rule. */
    long leftUnder(NamespaceRecord stored, NamespaceRule next);

    boolean hasDocuments(NamespaceRecord stored);

    /** Returns whether a closing covers the date of an open transaction. */
    boolean hasOpenTransactions(NamespaceRecord stored, Closing closing);
  }

  /**
   * How long after a period's end its line may be deleted. The stored end can be before the label's
   * end in UTC, and a claimed end after it, each by the largest time zone offset.
   */
  public static final long DELETABLE_AFTER_MILLIS = 2 * Period.OFFSET_MILLIS_MAX;

  private NamespaceRules() {}

  public static void createDefault(Transition transition) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, NamespaceName.DEFAULT);
    long number = transition.takeNamespaceNumber();
    NamespaceRule rule = NamespaceRule.of(Kind.UUID7);
    transition.put(
        NamespaceRecord.TABLE, key, NamespaceRecord.of(key, number, 1, rule, PastUse.NONE));
  }

  public static Outcome put(
      Transition transition,
      Envelope envelope,
      NamespaceCommand.PutNamespace command,
      Contents contents) {
    List<FieldFault> faults = command.rule().faults();
    if (!faults.isEmpty()) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "the rule of %s is not valid".formatted(command.namespace()),
          faults);
    }
    SequenceRule sequence = command.rule().sequence();
    if (sequence != null && sequence.isOpaque() && !transition.hasSecret()) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "the rule of %s is not valid".formatted(command.namespace()),
          List.of(
              new FieldFault(
                  "template",
                  "{opaque} needs the cluster's secret, which this cluster does not have yet; it is"
                      + " generated when a node starts after the cluster has reached feature level"
                      + " 2")));
    }
    NamespaceRecord stored =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    NamespaceRecord live = stored == null || stored.deleted() ? null : stored;
    if (stored != null && stored.lastChange().isRetriedBy(envelope)) {
      return new NamespaceOutcome.NamespacePut(stored, stored.isUnchanged(transition.view()));
    }
    Rejected unmet = unmet(command.namespace(), command.precondition(), stored);
    if (unmet == null && !command.spelling().isEmpty()) {
      unmet = unmetSpelling(transition, envelope.tenant(), command);
    }
    if (unmet != null) {
      return unmet;
    }
    Rejected taken =
        stored == null ? takenName(transition, envelope.tenant(), command.namespace()) : null;
    if (taken != null) {
      return taken;
    }
    long reservedCapacity =
        stored == null ? 0 : ReservedCapacityRecord.count(transition.view(), stored.key());
    List<String> formerTemplates = stored == null ? List.of() : stored.pastUse().formerTemplates();
    if (stored != null && (stored.isFrozen() || reservedCapacity > 0)) {
      List<String> changed = frozenFieldsChanged(transition, stored.rule(), command.rule());
      if (changed.equals(List.of("template"))
          && transition.featureLevel() >= FeatureLevel.TEMPLATE_CHANGES
          && TemplateChanges.isSafe(stored, command.rule(), transition.featureLevel())) {
        formerTemplates = TemplateChanges.withCurrent(stored);
      } else if (!changed.isEmpty()) {
        return frozen(command.namespace(), changed);
      }
    }
    if (stored != null
        && !stored.isFrozen()
        && transition.featureLevel() >= FeatureLevel.CONSISTENT_RULES) {
      formerTemplates = List.of(); // They have printed nothing, and the rest may still change.
    }
    FieldFault conflict =
        stored == null || reservedCapacity == 0
            ? null
            : conflictWithOpenTransactions(
                transition, stored, command.rule(), reservedCapacity, contents);
    if (conflict != null) {
      return new Rejected(
          RejectionReason.NUMBERS_PROMISED,
          "%s of namespace %s %s"
              .formatted(conflict.field(), command.namespace(), conflict.detail()),
          List.of(conflict));
    }
    Rejected closed =
        ClosedBooks.refusalOfRule(stored, command.rule(), transition.replicatedTimeMillis());
    if (closed != null) {
      return closed;
    }
    NamespaceRule rule = ClosedBooks.merged(stored, command.rule());
    if (stored != null
        && rule.closing().exceeds(stored.rule().closing())
        && contents.hasOpenTransactions(stored, rule.closing())) {
      return Rejected.of(
          RejectionReason.NUMBERS_PROMISED,
          "namespace %s has open transactions dated up to %s; commit or void them first"
              .formatted(command.namespace(), rule.closing().through()));
    }
    FormerRetention formerRetention =
        stored == null
            ? FormerRetention.NONE
            : FormerRetention.after(
                transition, stored, command, () -> contents.hasDocuments(stored));
    // A restore takes such a namespace for a used one, whose line must not be missing.
    boolean known =
        stored != null && stored.pastUse().neverIssued() && rule.kind() != Kind.TIMESTAMP;
    boolean declaredNeverIssued =
        command.neverIssued() && sequence != null && transition.cluster().floor().exact();
    if (declaredNeverIssued && !known && stored != null && stored.pastUse().reserved()) {
      return used(command.namespace());
    }
    if (live != null
        && live.rule().equals(rule)
        && live.formerRetention().equals(formerRetention)
        && (known || !declaredNeverIssued)) {
      return new NamespaceOutcome.NamespacePut(live, false);
    }
    if (stored == null && transition.isNearlyFull()) {
      return full();
    }
    Rejected beyond = stored == null ? noMoreNamespaces(transition, envelope.tenant()) : null;
    if (beyond != null) {
      return beyond;
    }
    if (stored == null || !stored.isFrozen()) {
      List<FieldFault> timeFaults = timeFaults(command.rule(), transition.replicatedTimeMillis());
      if (!timeFaults.isEmpty()) {
        return new Rejected(
            RejectionReason.RULE_INVALID,
            "the rule of %s has no IDs for this time".formatted(command.namespace()),
            timeFaults);
      }
    }
    long now = transition.replicatedTimeMillis();
    boolean reserved = stored != null && stored.pastUse().reserved();
    long closedMillis =
        stored == null
            ? 0
            : closedMillis(stored, stored.isUnchanged(transition.view()), command.rule(), now);
    boolean createdLate =
        stored == null
            ? transition.featureLevel() >= FeatureLevel.GUARDED_HASHED_NAMES
                && KeySpelling.isLate(transition.view(), envelope.tenant(), command.namespace())
            : stored.pastUse().createdLate();
    long cosmeticChanges =
        live != null
                && live.rule().equalsExceptText(rule)
                && (known || !declaredNeverIssued)
                && formerTemplates.equals(live.pastUse().formerTemplates())
                && transition.featureLevel() >= FeatureLevel.COSMETIC_CHANGES
            ? live.cosmeticChanges() + 1
            : 0;
    NamespaceRecord changed =
        new NamespaceRecord(
            envelope.tenant(),
            command.namespace(),
            stored == null ? transition.takeNamespaceNumber() : stored.number(),
            stored == null
                ? NamespaceRecord.firstGeneration(transition.view(), envelope.tenant())
                : stored.generation() + 1,
            rule,
            new PastUse(
                reserved,
                closedMillis,
                known || declaredNeverIssued,
                formerTemplates,
                stored == null ? command.spelling() : stored.pastUse().spelling(),
                createdLate),
            /* deleted= */ false,
            ProposalId.of(envelope),
            now,
            formerRetention,
            cosmeticChanges);
    transition.put(NamespaceRecord.TABLE, changed.key(), changed);
    ClosedBooks.recordChange(transition, envelope, ClosedBooks.closingOf(stored), changed);
    return new NamespaceOutcome.NamespacePut(changed, live == null);
  }

  /** Returns a rejection unless the command creates the namespace that its key is due, or null. */
  private static @Nullable Rejected unmetSpelling(
      Transition transition, TenantId tenant, NamespaceCommand.PutNamespace command) {
    if (!KeySpelling.isValid(command.spelling())) {
      return unmet("the spelling is not that of a key with a namespace's name");
    }
    return switch (new KeySpelling(command.spelling()).home(transition.view(), tenant)) {
      case KeySpelling.Vacant(NamespaceName name) when name.equals(command.namespace()) -> null;
      case KeySpelling.Vacant _, KeySpelling.Stored _ ->
          unmet(
              "key %s can't create namespace %s"
                  .formatted(command.spelling(), command.namespace()));
      case KeySpelling.Refused(String detail) -> unmet(detail);
    };
  }

  /** Returns a rejection if a new namespace would make a Redis key start again, or null. */
  private static @Nullable Rejected takenName(
      Transition transition, TenantId tenant, NamespaceName name) {
    NamespaceName home =
        transition.featureLevel() >= FeatureLevel.GUARDED_HASHED_NAMES
            ? KeySpelling.displacedBy(transition.view(), tenant, name)
            : null;
    return home == null
        ? null
        : Rejected.of(
            RejectionReason.RULE_INVALID,
            "%s is the hashed name of a Redis key that counts in namespace %s, and would start again; choose another name"
                .formatted(name, home));
  }

  /** Returns why open transactions couldn't commit under a new rule, or null. */
  private static @Nullable FieldFault conflictWithOpenTransactions(
      Transition transition,
      NamespaceRecord stored,
      NamespaceRule next,
      long needed,
      Contents contents) {
    if (needed > contents.leftUnder(stored, next)) {
      return new FieldFault(
          maxLength(stored.rule()) == maxLength(next) ? "max" : "max_length",
          "leaves fewer values than the %d that open transactions need; commit or void them first"
              .formatted(needed));
    }
    SequenceRule sequence = next.sequence();
    if (sequence != null
        && !sequence.isRepeatable()
        && transition.featureLevel() >= FeatureLevel.RULE_CHANGE_CHECKS) {
      return new FieldFault(
          "template",
          "prints {rand} or {node}, which open transactions can't use; commit or void them first");
    }
    return null;
  }

  private static List<String> frozenFieldsChanged(
      Transition transition, NamespaceRule stored, NamespaceRule next) {
    SequenceRule sequence = stored.sequence();
    List<String> changed = new ArrayList<>(stored.frozenFieldsChangedBy(next));
    if (sequence != null
        && sequence.mayGetZone()
        && transition.featureLevel() >= FeatureLevel.ZONE_WITHOUT_RESET) {
      changed.remove("zone");
    }
    return changed;
  }

  public static Outcome delete(
      Transition transition, Envelope envelope, NamespaceCommand.DeleteNamespace command) {
    // A tenant can only be deleted once it has no namespaces, so its own default must be deletable.
    boolean ofTenant =
        !envelope.tenant().equals(TenantId.DEFAULT)
            && transition.featureLevel() >= FeatureLevel.DELETABLE_DEFAULT_NAMESPACE;
    if (command.namespace().equals(NamespaceName.DEFAULT) && !ofTenant) {
      return Rejected.of(RejectionReason.DEFAULT_NAMESPACE, "namespace default can't be deleted");
    }
    NamespaceRecord stored =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    if (stored != null && stored.deleted() && stored.lastChange().isRetriedBy(envelope)) {
      return new NamespaceOutcome.NamespaceDeleted(stored);
    }
    NamespaceRecord live = stored == null || stored.deleted() ? null : stored;
    if (live == null) {
      return notFound(command.namespace());
    }
    Rejected unmet = unmet(command.namespace(), command.precondition(), stored);
    if (unmet != null) {
      return unmet;
    }
    long reservedCapacity = ReservedCapacityRecord.count(transition.view(), live.key());
    if (reservedCapacity > 0) {
      return Rejected.of(
          RejectionReason.NUMBERS_PROMISED,
          "open transactions need %d numbers of namespace %s; commit or void them first"
              .formatted(reservedCapacity, command.namespace()));
    }
    NamespaceRecord tombstone =
        new NamespaceRecord(
            live.tenant(),
            live.name(),
            live.number(),
            live.generation() + 1,
            live.rule(),
            live.pastUse(),
            /* deleted= */ true,
            ProposalId.of(envelope),
            transition.replicatedTimeMillis(),
            live.formerRetention(),
            /* cosmeticChanges= */ 0);
    transition.put(NamespaceRecord.TABLE, tombstone.key(), tombstone);
    return new NamespaceOutcome.NamespaceDeleted(tombstone);
  }

  /** Returns the namespace, or null if it is unknown or deleted. */
  public static @Nullable NamespaceRecord live(
      Transition transition, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored =
        transition.view().table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  /** Returns the reasons why a new rule can't produce IDs at this time. */
  private static List<FieldFault> timeFaults(NamespaceRule rule, long nowMillis) {
    if (!(rule.form() instanceof Form.LaidOut(SnowflakeRule layout))
        || rule.featureLevel() < NamespaceRule.FORMS_LEVEL // Older versions skip this check.
        || nowMillis == 0) {
      return List.of();
    }
    if (layout.epochMillis() > nowMillis) {
      return List.of(new FieldFault("layout.epoch", "lies in the future"));
    }
    return rule.exhaustionMillis().orElse(Long.MAX_VALUE) <= nowMillis
        ? List.of(
            new FieldFault(
                "layout",
                "has no IDs any more: %d bits of %d ms since its epoch have passed"
                    .formatted(layout.timeBits(), layout.timeUnitMillis())))
        : List.of();
  }

  /** Freezes the rule, because values were reserved under it. */
  public static void markReserved(Transition transition, NamespaceRecord namespace) {
    if (!namespace.pastUse().reserved()) {
      transition.put(NamespaceRecord.TABLE, namespace.key(), namespace.withReserved());
    }
  }

  /** Returns a rejection if the namespace is missing or not at the expected generation, or null. */
  public static @Nullable Rejected outdated(
      @Nullable NamespaceRecord live, NamespaceName name, long generation) {
    if (live == null) {
      return notFound(name);
    }
    return live.generation() == generation
        ? null
        : Rejected.of(
            RejectionReason.STALE_GENERATION,
            "namespace %s is at generation %d, not %d"
                .formatted(name, live.generation(), generation));
  }

  public static Rejected notFound(NamespaceName name) {
    return Rejected.of(
        RejectionReason.NAMESPACE_NOT_FOUND, "namespace %s does not exist".formatted(name));
  }

  public static Rejected full() {
    return Rejected.of(
        RejectionReason.STATE_FULL,
        "the cluster has reached its limit of namespaces and counters, which is 80 % of its rows;"
            + " existing ones keep working, so reuse one, or put new ones in another cluster");
  }

  /** Returns the kind's name in the API. */
  public static String textOf(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Returns a rejection unless the stored namespace or tombstone meets a precondition, or null. */
  public static @Nullable Rejected unmet(
      NamespaceName name, Precondition precondition, @Nullable NamespaceRecord stored) {
    NamespaceRecord live = stored == null || stored.deleted() ? null : stored;
    return switch (precondition) {
      case Precondition.None ignored -> null;
      case Precondition.Absent ignored ->
          live == null
              ? null
              : unmet("namespace %s exists, at generation %d".formatted(name, live.generation()));
      case Precondition.AbsentSince(long generation) ->
          live == null && (stored == null ? 0 : stored.generation()) == generation
              ? null
              : unmet("namespace %s was changed concurrently; try again".formatted(name));
      case Precondition.Present ignored ->
          live != null ? null : unmet("namespace %s does not exist".formatted(name));
      case Precondition.AtGeneration(long generation) -> {
        if (live == null) {
          yield unmet("namespace %s does not exist".formatted(name));
        }
        yield live.generation() == generation
            ? null
            : unmet(
                "namespace %s is at generation %d, not %d"
                    .formatted(name, live.generation(), generation));
      }
    };
  }

  private static Rejected unmet(String detail) {
    return Rejected.of(RejectionReason.PRECONDITION_FAILED, detail);
  }

  /** Rejects {@code never_issued} for a name that may have issued IDs. */
  private static Rejected used(NamespaceName name) {
    String detail =
        "can't be set for %s: it has issued IDs, or the backup that this cluster was restored from has it; take another name"
            .formatted(name);
    return new Rejected(
        RejectionReason.RULE_FROZEN,
        "never_issued " + detail,
        List.of(new FieldFault("never_issued", detail)));
  }

  private static Rejected frozen(NamespaceName name, List<String> fields) {
    List<FieldFault> faults =
        fields.stream()
            .map(field -> new FieldFault(field, "can't change once IDs may have been issued"))
            .toList();
    return new Rejected(
        RejectionReason.RULE_FROZEN,
        "%s of namespace %s can't change once IDs may have been issued, because an old ID could be printed again; a template can be widened, or replaced by one that never prints the same text; any other change needs a new namespace that prints different IDs, or that first continues after this one's last ID (POST /v1/namespaces/{name}/continue)"
            .formatted(String.join(", ", fields), name),
        faults);
  }

  /**
   * Returns the time up to which periods without a line stay closed under a new rule. The old rule
   * may have allowed deleting the line of a period that the new rule would keep open.
   *
   * @param unchanged whether it is known to be {@linkplain NamespaceRecord#isUnchanged unchanged}
   */
  public static long closedMillis(
      NamespaceRecord stored, boolean unchanged, NamespaceRule next, long time) {
    long late = lateMillis(stored.rule());
    boolean young = unchanged && time < stored.changedMillis() + DELETABLE_AFTER_MILLIS;
    return !stored.pastUse().reserved() || young || lateMillis(next) <= late
        ? stored.pastUse().closedMillis()
        : Math.max(stored.pastUse().closedMillis(), time - late);
  }

  private static int maxLength(NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    return sequence == null ? 0 : sequence.numbering().maxLength();
  }

  private static long lateMillis(NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    return sequence == null ? 0 : sequence.periods().lateMillis();
  }

  /** Returns a rejection if the tenant can't have another namespace, or null. */
  private static @Nullable Rejected noMoreNamespaces(Transition transition, TenantId name) {
    TenantRecord tenant = TenantRecord.of(transition.view(), name);
    if (tenant == null) {
      return AccessRules.unknownTenant(name); // Deleted while the command was in flight.
    }
    long most = tenant.limits().namespaces();
    // Counting takes a scan, which most tenants can be spared.
    long ofAll = transition.view().table(NamespaceRecord.TABLE).rows();
    if (most == 0 || ofAll < most || countNamespaces(transition, name, most) < most) {
      return null;
    }
    return Rejected.of(
        RejectionReason.LIMIT_REACHED,
        "tenant %s has %d namespaces, deleted ones included, which is its limit"
            .formatted(name, most));
  }

  private static long countNamespaces(Transition transition, TenantId tenant, long enough) {
    long[] count = new long[1];
    NamespaceRecord.scanTenant(transition.view(), tenant, (key, namespace) -> ++count[0] < enough);
    return count[0];
  }
}
