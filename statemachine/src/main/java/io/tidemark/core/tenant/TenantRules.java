package io.tidemark.core.tenant;

import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.ConfigRoles;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.DestinationRules;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/** Decides the creation, states, limits and daily quota of tenants. */
public final class TenantRules {

  private TenantRules() {}

  public static Outcome put(
      Transition transition, Envelope envelope, AccessCommand.PutTenant command) {
    Rejected notRoot = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (notRoot != null && !ConfigRoles.mayPutTenant(transition, envelope)) {
      return notRoot;
    }
    if (!command.limits().isValid()) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a limit of the tenant is out of bounds");
    }
    TenantRecord stored = TenantRecord.of(transition.view(), command.tenant());
    Rejected unmet = unmet(command.tenant(), command.precondition(), stored);
    if (unmet != null) {
      return unmet;
    }
    TenantLimits limits = command.limits().keeping(command.kept(), stored);
    if (stored != null) {
      return update(transition, stored, stored.limited(limits));
    }
    if (notRoot != null && FormerTenant.find(transition.view(), command.tenant()) != null) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "tenant %s was deleted, and reusing its name would erase what it left; take another name, or have a root key undelete or create it"
              .formatted(command.tenant()));
    }
    return create(transition, envelope, command.tenant(), limits);
  }

  private static Outcome create(
      Transition transition, Envelope envelope, TenantId name, TenantLimits limits) {
    Rejected refusal =
        transition.isNearlyFull(TenantRecord.TABLE)
            ? noRoom()
            : FormerTenant.refusal(transition, name);
    if (refusal != null) {
      return refusal;
    }
    TenantRecord.Predecessor predecessor = FormerTenant.asPredecessor(transition, name);
    if (!predecessor.equals(TenantRecord.Predecessor.NONE)) {
      refusal = FormerTenant.clear(transition, name);
    }
    if (refusal != null) {
      return refusal;
    }
    return add(
        transition,
        envelope,
        new TenantRecord(
            name, limits, 0, transition.replicatedTimeMillis(), 0, 0, false, predecessor));
  }

  public static Outcome decide(Transition transition, Envelope envelope, TenantCommand command) {
    Rejected denied =
        command instanceof TenantCommand.PurgeRows
            ? null
            : AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    return switch (command) {
      case TenantCommand.SetSuspended c -> setSuspended(transition, c.tenant(), c.suspended());
      case TenantCommand.Undelete c -> undelete(transition, envelope, c.tenant());
      case TenantCommand.BeginPurge c -> PurgeRules.begin(transition, envelope, c.tenant());
      case TenantCommand.PurgeRows c -> PurgeRules.deleteRows(transition, c);
    };
  }

  private static Outcome setSuspended(Transition transition, TenantId name, boolean suspended) {
    TenantRecord stored = TenantRecord.of(transition.view(), name);
    if (stored == null) {
      return AccessRules.unknownTenant(name);
    }
    return suspended && name.equals(TenantId.DEFAULT)
        ? inUse("tenant default can't be suspended")
        : update(transition, stored, stored.withSuspended(suspended));
  }

  private static Outcome undelete(Transition transition, Envelope envelope, TenantId name) {
    TenantRecord live = TenantRecord.of(transition.view(), name);
    if (live != null) {
      return new AccessOutcome.TenantStored(live, false);
    }
    DeletedTenant deleted = FormerTenant.find(transition.view(), name);
    if (deleted == null) {
      return Rejected.of(
          RejectionReason.TENANT_NOT_FOUND,
          "nothing is left of a tenant %s; check the name, or create it".formatted(name));
    }
    if (deleted.permanent()) {
      return inUse("tenant %s was purged, which can't be undone".formatted(name));
    }
    if (transition.isNearlyFull(TenantRecord.TABLE)) {
      return noRoom();
    }
    boolean recorded = transition.view().table(DeletedTenant.TABLE).get(name) != null;
    FormerTenant.forget(transition, name);
    // Without a record, its earlier events can't be told from those of a predecessor.
    return add(
        transition,
        envelope,
        recorded
            ? deleted.last().withSuspended(false)
            : new TenantRecord(
                name, TenantLimits.NONE, 0, transition.replicatedTimeMillis(), 0, 0));
  }

  private static Outcome add(Transition transition, Envelope envelope, TenantRecord tenant) {
    // A tenant that was deleted at an earlier feature level has left them behind.
    removeTokenIssuers(transition, envelope, tenant.name());
    transition.put(TenantRecord.TABLE, tenant.name(), tenant);
    AccessRules.changed(transition);
    return new AccessOutcome.TenantStored(tenant, true);
  }

  private static Outcome update(Transition transition, TenantRecord stored, TenantRecord changed) {
    if (!changed.equals(stored)) {
      transition.put(TenantRecord.TABLE, changed.name(), changed);
      AccessRules.changed(transition);
    }
    return new AccessOutcome.TenantStored(changed, false);
  }

  public static Outcome delete(
      Transition transition, Envelope envelope, AccessCommand.DeleteTenant command) {
    Rejected denied = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    TenantRecord stored = TenantRecord.of(transition.view(), command.tenant());
    if (stored == null) {
      return AccessRules.unknownTenant(command.tenant());
    }
    if (command.tenant().equals(TenantId.DEFAULT)) {
      return inUse("tenant default can't be deleted");
    }
    Rejected unmet = unmet(command.tenant(), command.precondition(), stored);
    if (unmet != null) {
      return unmet;
    }
    if (stored.keys() > 0) {
      return inUse(
          "tenant %s has %d keys; revoke them first".formatted(command.tenant(), stored.keys()));
    }
    NamespaceName living = anyNamespace(transition, command.tenant());
    if (living != null) {
      return inUse(
          "tenant %s has namespaces, such as %s; delete them first"
              .formatted(command.tenant(), living));
    }
    CompensationKey unfinished =
        CompensationsOfTenant.unfinished(transition.view(), command.tenant());
    if (unfinished != null) {
      return inUse(
          "tenant %s has compensations that may still be called, such as %s; end their transactions, and wait until they are done or dismiss them"
              .formatted(command.tenant(), unfinished.id()));
    }
    CompensationsOfTenant.remove(transition, command.tenant());
    DestinationRules.deleteAll(transition, command.tenant());
    removeTokenIssuers(transition, envelope, command.tenant());
    transition.delete(TenantRecord.TABLE, command.tenant());
    if (transition.featureLevel() >= FeatureLevel.TENANT_STATES
        && !transition.isNearlyFull(DeletedTenant.TABLE)) {
      transition.put(
          DeletedTenant.TABLE,
          command.tenant(),
          new DeletedTenant(stored, transition.replicatedTimeMillis(), false, 0));
    }
    AccessRules.changed(transition);
    return new AccessOutcome.TenantDeleted(command.tenant());
  }

  public static Outcome takeQuota(
      Transition transition, Envelope envelope, AccessCommand.TakeQuota command) {
    TenantRecord tenant = TenantRecord.of(transition.view(), envelope.tenant());
    if (tenant == null) {
      return AccessRules.unknownTenant(envelope.tenant());
    }
    if (command.countMin() < 1 || command.countWanted() < command.countMin()) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a share has at least one ID");
    }
    long today = transition.replicatedTimeMillis() / DailyUsage.DAY_MILLIS;
    // Usage is counted even without a limit, because one may be set later in the day.
    long most = tenant.limits().idsPerDay() == 0 ? Long.MAX_VALUE : tenant.limits().idsPerDay();
    long taken = tenant.day() == today ? tenant.taken() : 0;
    if (most - taken < command.countMin()) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "tenant %s has used %d of its %d IDs of today, which ends at midnight UTC"
              .formatted(tenant.name(), taken, most));
    }
    long count = Math.min(most - taken, command.countWanted());
    transition.put(TenantRecord.TABLE, tenant.name(), tenant.withTaken(today, taken + count));
    return new AccessOutcome.QuotaTaken(today, count);
  }

  /** Their tokens would otherwise be valid in the next tenant of this name. */
  static void removeTokenIssuers(Transition transition, Envelope envelope, TenantId tenant) {
    if (transition.featureLevel() < FeatureLevel.TOKEN_ISSUER_REMOVAL) {
      return;
    }
    Actor actor = EventRules.actor(transition, envelope);
    for (TokenIssuerName name : TokenIssuerRecord.namesOf(transition.view(), tenant)) {
      transition.delete(TokenIssuerRecord.TABLE, name);
      EventChain.add(transition, actor, "token_issuer.deleted", name.value(), new EventText());
    }
  }

  private static @Nullable NamespaceName anyNamespace(Transition transition, TenantId tenant) {
    @Nullable NamespaceName[] found = new @Nullable NamespaceName[1];
    NamespaceRecord.scanTenant(
        transition.view(),
        tenant,
        (key, namespace) -> {
          found[0] = namespace.deleted() ? null : namespace.name();
          return found[0] == null;
        });
    return found[0];
  }

  private static @Nullable Rejected unmet(
      TenantId name, Precondition precondition, @Nullable TenantRecord stored) {
    return Fingerprints.unmet("tenant " + name, precondition, Fingerprints.of(stored));
  }

  private static Rejected noRoom() {
    return Rejected.of(
        RejectionReason.LIMIT_REACHED,
        "there is no room for another tenant; delete one, or place it on another cluster");
  }

  static Rejected inUse(String detail) {
    return Rejected.of(RejectionReason.TENANT_IN_USE, detail);
  }
}
