package io.tidemark.http.resource.definition;

import io.tidemark.access.Permission;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.access.AccessProblems;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the parameters with which a dry run assumes earlier steps of a plan. */
public final class Planned {
  private static final String TENANT = "planned_tenant";

  private Planned() {}

  /** Refuses an assumption in a request that would make its change. */
  public static void requireDryRun(String field, boolean given, boolean dryRun) {
    if (given && !dryRun) {
      throw HttpProblems.invalid(field, "is only for a dry run; add dry_run=true, or remove it");
    }
  }

  /** Parses the parameter {@code planned_tenant}. */
  public static Optional<TenantId> tenant(@Nullable String name, boolean dryRun) {
    requireDryRun(TENANT, name != null, dryRun);
    return Optional.ofNullable(name).map(given -> Requests.tenant(TENANT, given));
  }

  /** Returns the context of a dry run in a tenant that need not exist. */
  public static RequestContext in(RequestContext context, TenantId tenant) {
    Caller caller = context.caller();
    if (!caller.mayConfigure(true)) {
      throw new ProblemException(AccessProblems.of(caller, Permission.CONFIG_READ, null));
    }
    return context.by(caller.in(tenant)).asDryRun();
  }
}
