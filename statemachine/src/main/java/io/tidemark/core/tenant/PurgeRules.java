package io.tidemark.core.tenant;

import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Erases the rows of a deleted tenant.
 *
 * <ol>
 *   <li>Each command names its keys, because stores with different encryption keys scan in
 *       different orders.
 *   <li>The tables are emptied in the order of {@link TenantTable#PURGED}. A command for any other
 *       than the current one does nothing, so commands can be repeated or delayed.
 *   <li>Nothing but a restore adds rows to the current table or an earlier one. So a proposer's
 *       finding that a table has no more rows stays true, and a restore starts the purge again.
 * </ol>
 */
public final class PurgeRules {

  /** The unfinished purges, each with the name of the table that it is emptying. */
  public static final TableId<TenantId, String> QUEUE =
      new TableId<>("tenant_purges", 73, FeatureLevel.TENANT_STATES, DeletedTenant.TABLE.rowsMax());

  private PurgeRules() {}

  static Outcome begin(Transition transition, Envelope envelope, TenantId tenant) {
    View view = transition.view();
    if (TenantRecord.of(view, tenant) != null) {
      return TenantRules.inUse(
          "only a deleted tenant can be purged; delete tenant %s first".formatted(tenant));
    }
    DeletedTenant deleted = FormerTenant.find(view, tenant);
    if (deleted == null) {
      return AccessRules.unknownTenant(tenant);
    }
    if (deleted.permanent()) {
      return progress(view, deleted);
    }
    if (view.table(DeletedTenant.TABLE).get(tenant) == null
        && transition.isNearlyFull(DeletedTenant.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED, "the cluster has reached its limit of deleted tenants");
    }
    TenantRules.removeTokenIssuers(transition, envelope, tenant);
    transition.put(DeletedTenant.TABLE, tenant, deleted.purged(0));
    transition.put(QUEUE, tenant, firstTable());
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "tenant.purge_started",
        tenant.value(),
        new EventText());
    return progress(view, deleted.purged(0));
  }

  static Outcome deleteRows(Transition transition, TenantCommand.PurgeRows command) {
    View view = transition.view();
    TenantId tenant = command.tenant();
    DeletedTenant before = view.table(DeletedTenant.TABLE).get(tenant);
    if (before == null
        || !before.permanent()
        || command.keys().list().size() > TenantCommand.PurgeRows.KEYS_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "the tenant is not being purged, or the command has too many keys");
    }
    String table = command.keys().table().name();
    if (!table.equals(view.table(QUEUE).get(tenant))) {
      return progress(view, before);
    }
    DeletedTenant after = before.purged(delete(transition, tenant, command.keys()));
    transition.put(DeletedTenant.TABLE, tenant, after);
    if (command.last()) {
      advance(transition, after, tableNamed(table));
    }
    return progress(view, after);
  }

  /** Returns the tenants that are wholly purged. */
  public static List<TenantId> finished(View view) {
    List<TenantId> tenants = new ArrayList<>();
    view.table(DeletedTenant.TABLE)
        .scanAll((tenant, deleted) -> !deleted.permanent() || tenants.add(tenant));
    tenants.removeIf(tenant -> view.table(QUEUE).get(tenant) != null);
    return tenants;
  }

  /** Starts all unfinished purges from their first table. */
  public static void restore(Tables tables) {
    List<TenantId> tenants = new ArrayList<>();
    tables.table(QUEUE).scanAll((tenant, _) -> tenants.add(tenant));
    tenants.forEach(tenant -> tables.table(QUEUE).put(tenant, firstTable()));
  }

  /** Returns the table that a row of the {@link #QUEUE} names. */
  public static TenantTable<?, ?> tableNamed(String name) {
    return TenantTable.PURGED.stream()
        .filter(table -> table.id().name().equals(name))
        .findFirst()
        .orElseThrow(() -> new BrokenInvariantException("no purge empties table " + name));
  }

  @SuppressWarnings("unchecked") // Tables of the same name have the same type of key.
  private static <K extends Comparable<? super K>> int delete(
      Transition transition, TenantId tenant, TenantCommand.Keys<K> keys) {
    return ((TenantTable<K, ?>) tableNamed(keys.table().name()))
        .delete(transition, tenant, keys.list());
  }

  private static void advance(
      Transition transition, DeletedTenant deleted, TenantTable<?, ?> emptied) {
    TenantId tenant = deleted.last().name();
    for (TenantTable<?, ?> next :
        TenantTable.PURGED.subList(
            TenantTable.PURGED.indexOf(emptied) + 1, TenantTable.PURGED.size())) {
      if (next.id().featureLevel() <= transition.featureLevel()) {
        transition.put(QUEUE, tenant, next.id().name());
        return;
      }
    }
    transition.delete(QUEUE, tenant);
    EventChain.add(
        transition,
        EventRules.ofCluster(transition, TenantId.DEFAULT),
        "tenant.purged",
        tenant.value(),
        new EventText().put("rows", deleted.purgedRows()));
  }

  private static String firstTable() {
    return TenantTable.PURGED.getFirst().id().name();
  }

  private static Outcome progress(View view, DeletedTenant deleted) {
    return new TenantOutcome.PurgeProgress(
        deleted, view.table(QUEUE).get(deleted.last().name()) == null);
  }
}
