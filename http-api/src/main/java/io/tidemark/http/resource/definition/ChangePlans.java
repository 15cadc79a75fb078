package io.tidemark.http.resource.definition;

import io.tidemark.access.Permission;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.definition.ChangePlan.Action;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.namespace.Consequences;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.node.tenant.TenantStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes the results of dry runs, by comparing each with what it would replace. */
public final class ChangePlans {

  private ChangePlans() {}

  public static ChangePlan ofNamespace(Caller caller, Change change) {
    NamespaceRecord before = change.effects().before().orElse(null);
    Map<String, Object> after = DefinitionFields.of(change.namespace());
    Consequences consequences = change.effects().consequences();
    // A caller without the role config-reader is admitted only to what it may also do.
    boolean permitted =
        caller.may(Permission.MANAGE, change.namespace().name())
            || caller.mayConfigure(false)
            || !caller.mayConfigure(true);
    if (before == null) {
      return added(Action.CREATE, Map.of(), after, consequences, permitted);
    }
    return before.deleted()
        ? added(Action.REVIVE, DefinitionFields.of(before), after, consequences, permitted)
        : replaced(
            before.generation(), DefinitionFields.of(before), after, consequences, permitted);
  }

  /**
   * @param stored the tenant of that name, in any state
   */
  public static ChangePlan ofTenant(
      Caller caller, Optional<TenantStatus> stored, TenantRecord after) {
    boolean permitted = caller.mayConfigure(false);
    if (stored.isEmpty() || !TenantState.LIVE.contains(stored.get().state())) {
      List<String> irreversible =
          stored.isEmpty()
              ? List.of()
              : List.of(
                  "this erases what the deleted tenant of this name has left; to bring that one back instead, run: tidemark tenant undelete %s"
                      .formatted(after.name()));
      var consequences = new Consequences(irreversible, List.of());
      return added(Action.CREATE, Map.of(), DefinitionFields.of(after), consequences, permitted);
    }
    TenantRecord before = stored.get().record();
    return replaced(
        Fingerprints.of(before),
        DefinitionFields.of(before),
        DefinitionFields.of(after),
        new Consequences(List.of(), removedLimits(before.limits(), after.limits())),
        permitted);
  }

  public static ChangePlan ofTokenIssuer(
      Caller caller, Optional<TokenIssuerRecord> stored, TokenIssuerRecord after) {
    boolean permitted = caller.grants().isRoot();
    Map<String, Object> fields = DefinitionFields.of(after);
    return stored
        .map(before ->
            replaced(
                Fingerprints.of(before),
                DefinitionFields.of(before),
                fields,
                new Consequences(List.of(), removedRestrictions(before.trusted(), after.trusted())),
                permitted))
        .orElseGet(() -> added(Action.CREATE, Map.of(), fields, Consequences.NONE, permitted));
  }

  private static List<String> removedLimits(TenantLimits before, TenantLimits after) {
    List<String> removed = new ArrayList<>();
    addIfRemoved(removed, "ids_per_second", before.idsPerSecond(), after.idsPerSecond());
    addIfRemoved(removed, "ids_per_day", before.idsPerDay(), after.idsPerDay());
    addIfRemoved(removed, "namespaces", before.namespaces(), after.namespaces());
    return removed;
  }

  private static void addIfRemoved(List<String> removed, String field, long before, long after) {
    if (before != 0 && after == 0) {
      removed.add("limits.%s was %d, and now there is no limit".formatted(field, before));
    }
  }

  private static List<String> removedRestrictions(TokenIssuer before, TokenIssuer after) {
    List<String> removed = new ArrayList<>();
    if (!before.allowsAllFrom("") && after.allowsAllFrom("")) {
      removed.add("subjects were restricted, and now any subject is accepted");
    } else {
      after.subjects().stream()
          .filter(pattern -> pattern.endsWith("*"))
          .filter(pattern -> !before.allowsAllFrom(pattern.substring(0, pattern.length() - 1)))
          .forEach(pattern ->
              removed.add("the pattern %s accepts subjects that were refused".formatted(pattern)));
    }
    before.claims().accepted().keySet().stream()
        .filter(claim -> !after.claims().accepted().containsKey(claim))
        .forEach(claim -> removed.add("the claim %s is no longer required".formatted(claim)));
    return removed;
  }

  private static ChangePlan added(
      Action action,
      Map<String, Object> before,
      Map<String, Object> after,
      Consequences consequences,
      boolean permitted) {
    return new ChangePlan(
        ApiNames.of(action),
        before,
        after,
        null,
        consequences.irreversible(),
        consequences.removedSafeguards(),
        permitted);
  }

  private static ChangePlan replaced(
      long generation,
      Map<String, Object> before,
      Map<String, Object> after,
      Consequences consequences,
      boolean permitted) {
    return new ChangePlan(
        ApiNames.of(before.equals(after) ? Action.NONE : Action.UPDATE),
        before,
        after,
        Preconditions.tag(generation),
        consequences.irreversible(),
        consequences.removedSafeguards(),
        permitted);
  }
}
