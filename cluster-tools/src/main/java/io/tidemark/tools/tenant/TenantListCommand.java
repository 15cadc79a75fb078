package io.tidemark.tools.tenant;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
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
    return Pages.print(spec, client, TenantPath.ALL, "tenants", HEADER, TenantListCommand::row);
  }

  private static List<String> row(JsonNode tenant) {
    JsonNode limits = tenant.path("limits");
    return List.of(
        Pages.cell(tenant.path("name")),
        Pages.cell(limits.path("ids_per_second")),
        Pages.cell(limits.path("ids_per_day")),
        Pages.cell(limits.path("namespaces")),
        Pages.cell(tenant.path("keys")),
        Pages.cell(tenant.path("created_at")));
  }
}
