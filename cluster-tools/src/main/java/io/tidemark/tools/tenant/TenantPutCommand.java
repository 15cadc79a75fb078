package io.tidemark.tools.tenant;

import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.api.access.TenantRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.output.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Creates a tenant, or changes its limits. */
@Command(
    name = "put",
    description =
        "Create a tenant, or change its limits. An omitted limit stays, and 'unlimited' removes"
            + " one.",
    footer = {"", "Example:", "  tidemark tenant put acme --ids-per-day 1000000 --namespaces 100"})
final class TenantPutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DryRunOption dryRun;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Option(
      names = "--ids-per-second",
      paramLabel = "N",
      description = "The rate limit in IDs per second, per node.")
  private @Nullable String idsPerSecond;

  @Option(
      names = "--ids-per-day",
      paramLabel = "N",
      description = "The cluster-wide quota of IDs per UTC day.")
  private @Nullable String idsPerDay;

  @Option(
      names = "--namespaces",
      paramLabel = "N",
      description = "The maximum number of namespaces, including deleted ones.")
  private @Nullable String namespaces;

  @Override
  public Integer call() {
    List<String> removed = new ArrayList<>();
    TenantQuotas quotas =
        new TenantQuotas(
            parse("ids_per_second", idsPerSecond, removed),
            parse("ids_per_day", idsPerDay, removed),
            parse("namespaces", namespaces, removed));
    ObjectNode body = ApiCall.fields(new TenantRequest(quotas));
    removed.forEach(body.withObjectProperty("limits")::putNull);
    ApiCall call = ApiCall.rawMutation("PUT", dryRun.addTo(TenantPath.of(name)), body.toString());
    return Fields.printWithWarnings(spec, client, client.call(call));
  }

  /** Returns a limit's number, if it has one. Adds an unlimited one to {@code removed}. */
  private @Nullable Long parse(String field, @Nullable String value, List<String> removed) {
    if ("unlimited".equals(value)) {
      removed.add(field);
      return null;
    }
    try {
      return value == null ? null : Long.valueOf(value);
    } catch (NumberFormatException e) {
      throw new ParameterException(
          spec.commandLine(),
          "--%s takes a whole number or 'unlimited', not '%s'"
              .formatted(field.replace('_', '-'), value),
          e);
    }
  }
}
