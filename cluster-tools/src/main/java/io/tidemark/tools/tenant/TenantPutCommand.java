package io.tidemark.tools.tenant;

import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.api.access.TenantRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a tenant, or changes its limits. */
@Command(
    name = "put",
    description = "Create a tenant, or replace its limits. An omitted limit means unlimited.",
    footer = {"", "Example:", "  tidemark tenant put acme --ids-per-day 1000000 --namespaces 100"})
final class TenantPutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Option(
      names = "--ids-per-second",
      paramLabel = "N",
      description = "The rate limit in IDs per second, per node.")
  private @Nullable Long idsPerSecond;

  @Option(
      names = "--ids-per-day",
      paramLabel = "N",
      description = "The cluster-wide quota of IDs per UTC day.")
  private @Nullable Long idsPerDay;

  @Option(
      names = "--namespaces",
      paramLabel = "N",
      description = "The maximum number of namespaces, including deleted ones.")
  private @Nullable Long namespaces;

  @Override
  public Integer call() {
    TenantRequest body = new TenantRequest(new TenantQuotas(idsPerSecond, idsPerDay, namespaces));
    return Fields.print(
        spec, client, client.call(ApiCall.mutation("PUT", TenantPath.of(name), body)));
  }
}
