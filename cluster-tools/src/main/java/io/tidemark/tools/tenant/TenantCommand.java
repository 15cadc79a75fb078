package io.tidemark.tools.tenant;

import picocli.CommandLine.Command;

/** Groups the tenant commands. */
@Command(
    name = "tenant",
    description = "Manage tenants, each with its own namespaces and keys.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark tenant put acme --ids-per-second 1000"},
    subcommands = {
      TenantListCommand.class,
      TenantGetCommand.class,
      TenantPutCommand.class,
      TenantUsageCommand.class,
      TenantSuspendCommand.class,
      TenantResumeCommand.class,
      TenantDeleteCommand.class,
      TenantUndeleteCommand.class,
      TenantPurgeCommand.class
    })
public final class TenantCommand {}
