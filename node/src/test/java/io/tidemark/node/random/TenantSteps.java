package io.tidemark.node.random;

import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.Map;
import java.util.SplittableRandom;

/** Steps that take a tenant through its states. */
final class TenantSteps {
  private TenantSteps() {}

  /** Creates the tenant, or removes its limits. */
  static Step put(TenantId tenant) {
    return client ->
        client.send(
            TenantId.DEFAULT,
            "put tenant " + tenant,
            context ->
                client
                    .node()
                    .tenants
                    .putTenant(
                        context,
                        tenant,
                        TenantLimits.NONE,
                        TenantLimits.Kept.NONE,
                        Precondition.none()));
  }

  static Step setSuspended(TenantId tenant, boolean suspended) {
    return client ->
        client.send(
            TenantId.DEFAULT,
            (suspended ? "suspend tenant " : "resume tenant ") + tenant,
            context -> client.node().tenants.setSuspended(context, tenant, suspended));
  }

  /** Removes what prevents the deletion first. Leases and transactions without items stay. */
  static Step delete(TenantId tenant) {
    return client -> {
      ServedNode node = client.node();
      rows(client, TransactionRecord.TABLE)
          .forEach((key, row) -> {
            if (key.tenant().equals(tenant)
                && row.isUndecided()
                && !(row.items().isEmpty() && row.saga().isEmpty())) {
              client.send(
                  tenant,
                  "void " + key.id(),
                  context ->
                      node.transactions.voidTransaction(
                          context, key.id(), "leaving", TransactionAttempts.NONE));
            }
          });
      rows(client, CompensationRecord.TABLE)
          .forEach((key, row) -> {
            if (key.tenant().equals(tenant) && !row.state().isOver()) {
              client.send(
                  tenant,
                  "dismiss " + key.id(),
                  context -> node.compensations.dismiss(context, key.id(), "leaving"));
            }
          });
      rows(client, NamespaceRecord.TABLE)
          .forEach((key, row) -> {
            if (key.tenant().equals(tenant) && !row.deleted()) {
              client.send(
                  tenant,
                  "delete " + key.name(),
                  context -> node.namespaces.delete(context, key.name(), Precondition.none()));
            }
          });
      rows(client, ApiKeyRecord.TABLE)
          .forEach((id, row) -> {
            if (row.tenant().equals(tenant)) {
              client.send(
                  tenant, "revoke key " + id, context -> node.access.revokeKey(context, id));
            }
          });
      AdminSteps.deleteTenant(tenant).run(client);
    };
  }

  static Step undelete(TenantId tenant) {
    return client ->
        client.send(
            TenantId.DEFAULT,
            "undelete tenant " + tenant,
            context -> client.node().tenants.undelete(context, tenant));
  }

  static Step beginPurge(TenantId tenant) {
    return client -> {
      client.cluster().backups.noteBounds(client.cluster());
      client.send(
          TenantId.DEFAULT,
          "purge tenant " + tenant,
          context -> client.node().tenants.purge(context, tenant));
    };
  }

  static Step continuePurge(Dice dice, TenantId tenant, int commands) {
    int seed = dice.below(Integer.MAX_VALUE);
    return client ->
        client.cluster().purges().advance(client, tenant, commands, new SplittableRandom(seed));
  }

  private static <K extends Comparable<? super K>, V> Map<K, V> rows(
      Client client, TableId<K, V> table) {
    return client.cluster().log().read(view -> Backups.rows(view, table));
  }
}
