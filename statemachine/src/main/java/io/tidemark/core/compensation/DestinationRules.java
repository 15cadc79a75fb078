package io.tidemark.core.compensation;

import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which URLs compensations may call. Changes need a root key in every access mode.
 * Otherwise any client could make the cluster call any host that it can reach.
 */
public final class DestinationRules {

  private DestinationRules() {}

  public static Outcome put(
      Transition transition, Envelope envelope, CompensationCommand.PutDestination command) {
    Rejected denied = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    if (CallAddress.parse(command.url()).filter(address -> !address.hasQuery()).isEmpty()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND, "'%s' can't be a destination".formatted(command.url()));
    }
    if (TenantRecord.of(transition.view(), envelope.tenant()) == null) {
      return AccessRules.unknownTenant(envelope.tenant());
    }
    NamespaceKey key = new NamespaceKey(envelope.tenant(), command.name());
    DestinationRecord stored = transition.view().table(DestinationRecord.TABLE).get(key);
    if (stored == null && transition.isNearlyFull(DestinationRecord.TABLE)) {
      return Rejected.of(RejectionReason.LIMIT_REACHED, "there is no room for another destination");
    }
    long now = transition.replicatedTimeMillis();
    DestinationRecord next;
    if (stored == null) {
      next = new DestinationRecord(command.url(), command.secret(), null, 0, now);
    } else if (command.renews() && !command.secret().equals(stored.secret())) {
      next =
          new DestinationRecord(
              command.url(),
              command.secret(),
              stored.secret(),
              now + DestinationRecord.OVERLAP_MILLIS,
              now);
    } else {
      if (command.url().equals(stored.url())
          && transition.featureLevel() >= FeatureLevel.DESCRIBED_CHANGES) {
        return new CompensationOutcome.DestinationPut(command.name(), stored, false);
      }
      next =
          new DestinationRecord(
              command.url(), stored.secret(), stored.former(), stored.formerEndMillis(), now);
    }
    transition.put(DestinationRecord.TABLE, key, next);
    return new CompensationOutcome.DestinationPut(command.name(), next, stored == null);
  }

  public static Outcome delete(
      Transition transition, Envelope envelope, CompensationCommand.DeleteDestination command) {
    Rejected denied = AccessRules.denied(transition, envelope, Permission.ROOT);
    if (denied != null) {
      return denied;
    }
    NamespaceKey key = new NamespaceKey(envelope.tenant(), command.name());
    if (transition.view().table(DestinationRecord.TABLE).get(key) == null) {
      return Rejected.of(
          RejectionReason.DESTINATION_NOT_FOUND,
          "destination %s does not exist".formatted(command.name()));
    }
    transition.delete(DestinationRecord.TABLE, key);
    return new CompensationOutcome.DestinationDeleted(command.name());
  }

  /** Deletes a tenant's destinations, so that a new tenant of that name inherits none. */
  public static void deleteAll(Transition transition, TenantId tenant) {
    List<NamespaceKey> own = new ArrayList<>();
    transition
        .view()
        .table(DestinationRecord.TABLE)
        .scanGroup(
            NamespaceKey.first(tenant),
            key -> key.tenant().equals(tenant),
            (key, destination) -> own.add(key));
    own.forEach(key -> transition.delete(DestinationRecord.TABLE, key));
  }
}
