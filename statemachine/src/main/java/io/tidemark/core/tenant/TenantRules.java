package io.tidemark.core.tenant;

import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.DestinationRules;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/** Decides the creation, deletion, limits and daily quota of tenants. */
public final class TenantRules {

  private static final long DAY_MILLIS = 86_400_000;

  private static final int SCANNED_TRANSACTIONS_MAX = 10_000;

  private TenantRules() {}

  public static Outcome put(
      Transition transition, Envelope envelope, AccessCommand.PutTenant command) {
    Rejected denied = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    if (!command.limits().isValid()) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "a limit of the tenant is out of bounds");
    }
    TenantRecord stored = TenantRecord.of(transition.view(), command.tenant());
    if (stored != null && stored.limits().equals(command.limits())) {
      return new AccessOutcome.TenantStored(stored, false);
    }
    if (stored == null && transition.isNearlyFull(TenantRecord.TABLE)) {
      return Rejected.of(RejectionReason.LIMIT_REACHED, "there is no room for another tenant");
    }
    if (stored == null && hasPast(transition, command.tenant())) {
      return inUse(
          "there was a tenant %s before, whose documents keep their numbers; take another name"
              .formatted(command.tenant()));
    }
    if (stored == null && !CompensationsOfTenant.isEmpty(transition.view(), command.tenant())) {
      return inUse(
          "there was a tenant %s before, whose compensations are still on record; take another name"
              .formatted(command.tenant()));
    }
    if (stored == null) {
      // A tenant that was deleted at an earlier feature level has left them behind.
      removeTokenIssuers(transition, envelope, command.tenant());
    }
    TenantRecord changed =
        stored == null
            ? new TenantRecord(
                command.tenant(), command.limits(), 0, transition.replicatedTimeMillis(), 0, 0)
            : stored.limited(command.limits());
    transition.put(TenantRecord.TABLE, changed.name(), changed);
    AccessRules.changed(transition);
    return new AccessOutcome.TenantStored(changed, stored == null);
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
    long today = transition.replicatedTimeMillis() / DAY_MILLIS;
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
  private static void removeTokenIssuers(
      Transition transition, Envelope envelope, TenantId tenant) {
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
    transition
        .view()
        .table(NamespaceRecord.TABLE)
        .scanGroup(
            NamespaceKey.first(tenant),
            key -> key.tenant().equals(tenant),
            (key, namespace) -> {
              found[0] = namespace.deleted() ? null : namespace.name();
              return found[0] == null;
            });
    return found[0];
  }

  /** Returns whether a deleted tenant left numbers that a new tenant of that name would inherit. */
  private static boolean hasPast(Transition transition, TenantId tenant) {
    boolean[] found = new boolean[1];
    transition
        .view()
        .table(NamespaceRecord.TABLE)
        .scanGroup(
            NamespaceKey.first(tenant),
            key -> key.tenant().equals(tenant),
            (key, namespace) -> {
              found[0] =
                  namespace.pastUse().reserved()
                      || transition.view().table(DocumentIndex.SERIALS).get(key) != null;
              return !found[0];
            });
    return (found[0] || mayHaveCommitted(transition, tenant)) && !tenant.equals(TenantId.DEFAULT);
  }

  /** Committed transactions are kept for ever, and those without items belong to no namespace. */
  private static boolean mayHaveCommitted(Transition transition, TenantId tenant) {
    if (transition.featureLevel() < FeatureLevel.TRANSACTION_ARCHIVE) {
      return false;
    }
    int[] rows = new int[1];
    boolean[] found = new boolean[1];
    transition
        .view()
        .table(TransactionRecord.TABLE)
        .scanUnordered(
            new TransactionKey(tenant, TransactionKey.ID_LOWEST),
            null,
            key -> key.tenant().equals(tenant),
            (_, transaction) -> {
              found[0] = transaction.hasDocuments() || ++rows[0] == SCANNED_TRANSACTIONS_MAX;
              return !found[0];
            });
    return found[0];
  }

  private static Rejected inUse(String detail) {
    return Rejected.of(RejectionReason.TENANT_IN_USE, detail);
  }
}
