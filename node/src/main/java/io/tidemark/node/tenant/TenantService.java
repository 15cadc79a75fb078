package io.tidemark.node.tenant;

import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.AccessProblems;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.TenantCheck;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Manages tenants through the replicated log, and reports their usage. */
public final class TenantService {

  private static final int TOMBSTONES_MAX = 1_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final Function<LogPosition, Propagation> inForce;

  /** A tenant that was created or changed. */
  public record TenantChange(
      TenantRecord tenant, boolean created, Propagation inForce, Optional<TenantLimits> previous) {}

  /** A tenant, and the days on which it used anything. */
  public record Usage(TenantStatus tenant, List<DailyUsage> days) {}

  /**
   * Creates the service.
   *
   * @param inForce waits for a change to reach the other nodes
   */
  public TenantService(
      ClientCommands commands, ClusterState state, Function<LogPosition, Propagation> inForce) {
    this.commands = commands;
    this.state = state;
    this.inForce = inForce;
  }

  /** Creates a tenant or changes the limits that are not kept. */
  public TenantChange putTenant(
      RequestContext context,
      TenantId name,
      TenantLimits limits,
      TenantLimits.Kept kept,
      Precondition precondition) {
    Optional<TenantRecord> stored =
        state.ungated().read(view -> Optional.ofNullable(TenantRecord.of(view, name)));
    var command = new AccessCommand.PutTenant(name, limits, kept, precondition);
    var committed = commands.untilDecided(context, command, AccessOutcome.TenantStored.class);
    Optional<TenantLimits> previous =
        stored
            .map(TenantRecord::limits)
            .filter(former -> !former.equals(committed.outcome().tenant().limits()));
    return new TenantChange(
        committed.outcome().tenant(),
        committed.outcome().created(),
        inForce.apply(committed.position()),
        previous);
  }

  /**
   * Refuses a tenant whose limit leaves no room for more namespaces, as the last of them would be.
   */
  public void requireRoom(TenantChange change, long more) {
    TenantId name = change.tenant().name();
    long limit = change.tenant().limits().namespaces();
    if (limit == 0 || more == 0) {
      return;
    }
    long stored = change.created() ? 0 : state.readLocal(view -> countNamespaces(view, name));
    if (stored + more > limit) {
      String detail =
          "allows %d namespaces, but the tenant would have %d, deleted ones included"
              .formatted(limit, stored + more);
      throw ProblemException.refused(
          Problem.Code.LIMIT_REACHED,
          "limits.namespaces " + detail,
          List.of(new FieldFault("limits.namespaces", detail)));
    }
  }

  /** Stops counting above the largest limit. */
  private static long countNamespaces(View view, TenantId name) {
    long[] count = new long[1];
    view.table(NamespaceRecord.TABLE)
        .scanKeys(
            NamespaceKey.first(name),
            key -> key.tenant().equals(name) && ++count[0] <= TenantLimits.NAMESPACES_MAX);
    return count[0];
  }

  /** Deletes an empty tenant. */
  public Changed<TenantId> deleteTenant(
      RequestContext context, TenantId name, Precondition precondition) {
    var committed =
        commands.untilDecided(
            context,
            new AccessCommand.DeleteTenant(name, precondition),
            AccessOutcome.TenantDeleted.class);
    return new Changed<>(name, inForce.apply(committed.position()));
  }

  /** Suspends or resumes a tenant. */
  public TenantChange setSuspended(RequestContext context, TenantId name, boolean suspended) {
    return change(context, new TenantCommand.SetSuspended(name, suspended));
  }

  /** Makes a deleted tenant active again. */
  public TenantChange undelete(RequestContext context, TenantId name) {
    return change(context, new TenantCommand.Undelete(name));
  }

  /** Begins to erase a deleted tenant. The leader's {@link TenantPurger} does the rest. */
  public TenantStatus purge(RequestContext context, TenantId name) {
    var progress =
        commands
            .untilDecided(
                context, new TenantCommand.BeginPurge(name), TenantOutcome.PurgeProgress.class)
            .outcome();
    return TenantStatus.of(progress.tenant(), !progress.finished());
  }

  /** Returns the tenant with this name. */
  public TenantStatus tenant(TenantId name, boolean includeDeleted) {
    return state.read(view -> require(view, name, includeDeleted));
  }

  /** Returns the tenant with this name, in any state. */
  public Optional<TenantStatus> find(TenantId name) {
    return state.read(view -> Optional.ofNullable(TenantStatus.find(view, name)));
  }

  /** Returns a page of what a file of definitions can hold. */
  public DefinedObjects definedObjects(RequestContext context, Optional<String> pageToken) {
    state.requireFeatureLevel(
        FeatureLevel.ACCESS_PRECONDITIONS,
        level ->
            "definitions need feature level %d, and the cluster is at %d; upgrade all nodes first"
                .formatted(FeatureLevel.ACCESS_PRECONDITIONS, level));
    DefinedObjects page = state.during(context).read(view -> DefinedObjects.read(view, pageToken));
    Caller caller = context.caller();
    // Even while access is off, other tenants' namespaces need a credential.
    if (!page.namespaces().stream()
        .allMatch(each -> caller.maySee(each.tenant(), Permission.CONFIG_READ))) {
      throw new ProblemException(AccessProblems.of(caller, Permission.CONFIG_READ, null));
    }
    return page;
  }

  /** Returns the fingerprint that a precondition on a tenant is compared with. */
  public long fingerprint(TenantId name) {
    return state.read(view -> Fingerprints.of(TenantRecord.of(view, name)));
  }

  public List<TenantStatus> tenants(TenantQuery query) {
    return state.read(query::run);
  }

  /** Returns the first of a tenant's deleted namespaces, whose rules bring their documents back. */
  public List<NamespaceRecord> tombstones(TenantId name) {
    return state.read(view -> {
      List<NamespaceRecord> found = new ArrayList<>();
      NamespaceRecord.scanTenant(
          view,
          name,
          (_, namespace) ->
              !namespace.deleted() || (found.add(namespace) && found.size() < TOMBSTONES_MAX));
      return found;
    });
  }

  /** Returns the usage of the caller's tenant, or of any if it audits the cluster. */
  public Usage usage(Caller caller, TenantId name, boolean includeDeleted) {
    if (!name.equals(caller.tenant())) {
      requireAllTenants(caller);
    }
    return state.read(
        view -> new Usage(require(view, name, includeDeleted), DailyUsage.of(view, name)));
  }

  /** Returns a page of the usage of all tenants. The deleted ones still have a last bill to pay. */
  public List<Usage> usageOfAll(Caller caller, @Nullable TenantId after, int limit) {
    requireAllTenants(caller);
    TenantQuery query =
        new TenantQuery(EnumSet.range(TenantState.ACTIVE, TenantState.DELETED), "", after, limit);
    return state.read(view ->
        query.run(view).stream()
            .map(tenant -> new Usage(tenant, DailyUsage.of(view, tenant.name())))
            .toList());
  }

  /** Returns a check for a request that may outlast its tenant. */
  public TenantCheck check(TenantId name) {
    return new TenantCheck(state, name);
  }

  private TenantChange change(RequestContext context, TenantCommand command) {
    var committed = commands.untilDecided(context, command, AccessOutcome.TenantStored.class);
    return new TenantChange(
        committed.outcome().tenant(),
        committed.outcome().created(),
        inForce.apply(committed.position()),
        Optional.empty());
  }

  /** Other tenants can only be reached with a credential, in every access mode. */
  private static void requireAllTenants(Caller caller) {
    if (!caller.grants().allow(Permission.CLUSTER_AUDIT, null)) {
      throw new ProblemException(AccessProblems.of(caller, Permission.CLUSTER_AUDIT, null));
    }
  }

  private static TenantStatus require(View view, TenantId name, boolean includeDeleted) {
    TenantStatus tenant = TenantStatus.find(view, name);
    if (tenant == null || !(includeDeleted || TenantState.LIVE.contains(tenant.state()))) {
      throw ProblemException.of(AccessRules.unknownTenant(name));
    }
    return tenant;
  }
}
