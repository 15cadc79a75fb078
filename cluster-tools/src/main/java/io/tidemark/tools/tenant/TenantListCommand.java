package io.tidemark.tools.tenant;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tidemark.http.api.access.Tenant;
import io.tidemark.http.api.access.TenantList;
import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints all tenants. */
@Command(
    name = "list",
    description = "Print all tenants.",
    footer = {"", "Example:", "  tidemark tenant list"})
final class TenantListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("NAME", "IDS A SECOND", "IDS A DAY", "NAMESPACES", "KEYS", "CREATED");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws JsonProcessingException {
    return Pages.print(
        spec, client, TenantPath.ALL, TenantList.class, HEADER, TenantListCommand::row);
  }

  private static List<String> row(Tenant tenant) {
    TenantQuotas limits = tenant.limits();
    return Pages.cells(
        tenant.name(),
        limits.idsPerSecond(),
        limits.idsPerDay(),
        limits.namespaces(),
        tenant.keys(),
        tenant.createdAt());
  }
}
