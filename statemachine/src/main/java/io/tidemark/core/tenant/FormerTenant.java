package io.tidemark.core.tenant;

import io.tidemark.access.Principal;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TenantRecord.Predecessor;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventCommand.DeniedRequests;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a deleted tenant has left, and keeps it from the next tenant of that name. */
public final class FormerTenant {

  /** The most rows that reusing a name deletes. */
  static final int LEFTOVERS_MAX = 10_000;

  private static final int SCANNED_TRANSACTIONS_MAX = 10_000;

  /** How late a report of refused requests can be. Nodes send one every minute. */
  private static final long REPORT_MILLIS_MAX = 600_000;

  private FormerTenant() {}

  /**
   * Returns the deleted tenant of a name that is not in use, or null if there is no trace of one.
   */
  public static @Nullable DeletedTenant find(View view, TenantId tenant) {
    DeletedTenant stored = view.table(DeletedTenant.TABLE).get(tenant);
    if (stored != null) {
      return stored;
    }
    boolean leftRows =
        TenantTable.ROOTS.stream().anyMatch(table -> !table.rows(view, tenant, 1).isEmpty())
            || !TokenIssuerRecord.namesOf(view, tenant).isEmpty();
    return leftRows
        ? new DeletedTenant(new TenantRecord(tenant, TenantLimits.NONE, 0, 0, 0, 0), 0, false, 0)
        : null;
  }

  /** Returns why the name can't be given to a new tenant, or null. */
  static @Nullable Rejected refusal(Transition transition, TenantId tenant) {
    if (DeletedTenant.isPermanent(transition.view(), tenant)) {
      return TenantRules.inUse(
          "tenant %s was purged, and its name is never used again; take another name"
              .formatted(tenant));
    }
    if (hasPast(transition, tenant)) {
      return taken(transition, tenant, "whose documents keep their numbers");
    }
    return CompensationsOfTenant.isEmpty(transition.view(), tenant)
        ? null
        : taken(transition, tenant, "whose compensations are still on record");
  }

  /** Returns what a new tenant must know of the former one. Call it before {@link #clear}. */
  static Predecessor asPredecessor(Transition transition, TenantId tenant) {
    if (transition.featureLevel() < FeatureLevel.TENANT_STATES) {
      return Predecessor.NONE;
    }
    DeletedTenant deleted = find(transition.view(), tenant);
    if (deleted == null && transition.idempotencyRecords().sizeOf(tenant) == 0) {
      return Predecessor.NONE;
    }
    long generation =
        TenantTable.NAMESPACES.rows(transition.view(), tenant, LEFTOVERS_MAX).values().stream()
            .mapToLong(NamespaceRecord::generation)
            .reduce(deleted == null ? 0 : deleted.last().predecessor().generation(), Math::max);
    return new Predecessor(transition.events().next(), generation);
  }

  /** Deletes all that the former tenant has left. Returns a rejection if that isn't possible. */
  static @Nullable Rejected clear(Transition transition, TenantId tenant) {
    // This depends on the store's order if there are too many rows, so that is reported first.
    boolean held = holdsAnything(transition, tenant);
    int room = LEFTOVERS_MAX;
    for (TenantTable<?, ?> table : TenantTable.BY_TENANT) {
      room -= deleteIfFewer(transition, tenant, table, room + 1);
      if (room < 0) {
        return taken(transition, tenant, "which left more than %d rows".formatted(LEFTOVERS_MAX));
      }
    }
    if (held) {
      return taken(
          transition,
          tenant,
          "and the name is free only once its leases and worker numbers have expired");
    }
    forget(transition, tenant);
    return null;
  }

  /** Deletes the record of the deletion, if there is one. */
  static void forget(Transition transition, TenantId tenant) {
    if (transition.view().table(DeletedTenant.TABLE).get(tenant) != null) {
      transition.delete(DeletedTenant.TABLE, tenant);
    }
  }

  /**
   * Moves a former tenant's refused requests, which are reported late, to the default tenant. They
   * must neither reach its successor nor bring back an identity that a purge has erased.
   */
  public static EventCommand reassign(Transition transition, EventCommand.RecordDenials report) {
    return new EventCommand.RecordDenials(
        report.refusals().stream()
            .map(denied ->
                isOfFormerTenant(transition, denied) ? inDefault(transition, denied) : denied)
            .toList());
  }

  private static boolean isOfFormerTenant(Transition transition, DeniedRequests denied) {
    View view = transition.view();
    TenantRecord tenant = TenantRecord.of(view, denied.tenant());
    if (tenant == null) {
      return DeletedTenant.isPermanent(view, denied.tenant());
    }
    if (tenant.predecessor().equals(Predecessor.NONE)
        || transition.replicatedTimeMillis() - tenant.createdMillis() > REPORT_MILLIS_MAX) {
      return false;
    }
    // Only a key shows for certain that the request was the new tenant's.
    return new Principal(denied.principal())
        .key()
        .map(view.table(ApiKeyRecord.TABLE)::get)
        .isEmpty();
  }

  private static DeniedRequests inDefault(Transition transition, DeniedRequests denied) {
    String principal =
        PersonRecord.isPerson(denied.principal())
            ? PersonRecord.nameOf(transition.cluster(), denied.principal())
            : denied.principal();
    return new DeniedRequests(TenantId.DEFAULT, principal, denied.permission(), "", denied.count());
  }

  /** Deletes the rows if there are fewer than {@code countMax}. Returns how many it found. */
  private static <K extends Comparable<? super K>> int deleteIfFewer(
      Transition transition, TenantId tenant, TenantTable<K, ?> table, int countMax) {
    Set<K> keys = table.rows(transition.view(), tenant, countMax).keySet();
    return keys.size() == countMax ? countMax : table.delete(transition, tenant, keys);
  }

  private static boolean holdsAnything(Transition transition, TenantId tenant) {
    View view = transition.view();
    return TenantTable.LEASES.rows(view, tenant, LEFTOVERS_MAX).values().stream()
            .anyMatch(lease -> lease.isHeld(transition.servedMillis()))
        || TenantTable.POOL_NUMBERS.rows(view, tenant, LEFTOVERS_MAX).values().stream()
            .anyMatch(number -> number.window().endMillis() > transition.replicatedTimeMillis());
  }

  private static Rejected taken(Transition transition, TenantId tenant, String why) {
    String undelete =
        transition.featureLevel() < FeatureLevel.TENANT_STATES
            ? ""
            : ", or bring it back with: tidemark tenant undelete " + tenant;
    return TenantRules.inUse(
        "there was a tenant %s before, %s; take another name%s".formatted(tenant, why, undelete));
  }

  /** Returns whether a deleted tenant left numbers that a new tenant of that name would inherit. */
  private static boolean hasPast(Transition transition, TenantId tenant) {
    boolean[] found = new boolean[1];
    NamespaceRecord.scanTenant(
        transition.view(),
        tenant,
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
}
