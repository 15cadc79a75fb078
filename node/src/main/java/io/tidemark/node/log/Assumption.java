package io.tidemark.node.log;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.RequestContext;

/** A command that a dry run {@linkplain ClientCommands#assume takes as made}. */
public record Assumption(RequestContext context, Command command) {

  /** Assumes that a tenant exists, without a limit on its namespaces. */
  public static Assumption ofTenant(RequestContext context, TenantId name) {
    return new Assumption(
        context,
        new AccessCommand.PutTenant(
            name, TenantLimits.NONE, TenantLimits.Kept.NONE, Precondition.none()));
  }
}
