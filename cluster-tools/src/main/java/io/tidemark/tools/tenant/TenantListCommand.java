package io.tidemark.tools.tenant;

import io.tidemark.http.api.access.Tenant;
import io.tidemark.http.api.access.TenantList;
import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lists tenants. */
@Command(
    name = "list",
    description = "Print the tenants, by default the active and suspended ones.",
    footer = {
      "",
      "Examples:",
      "  tidemark tenant list",
      "  tidemark tenant list --state deleted --search acme"
    })
final class TenantListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("NAME", "IDS A SECOND", "IDS A DAY", "NAMESPACES", "KEYS", "CREATED", "STATE");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only those in this state: active, suspended, deleted, purging or purged.")
  private @Nullable TenantState state;

  @MayBeEmpty
  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only those whose name contains this text.")
  private @Nullable String search;

  @Override
  public Integer call() {
    String path = Pages.withParameter(TenantPath.ALL + "?page_size=1000", "search", search);
    path = Pages.withParameter(path, "state", state == null ? null : ApiNames.of(state));
    return Pages.print(spec, client, path, TenantList.class, HEADER, this::row);
  }

  private List<String> row(Tenant tenant) {
    TenantQuotas limits = tenant.limits();
    List<String> cells =
        Pages.cells(
            tenant.name(),
            limits.idsPerSecond(),
            limits.idsPerDay(),
            limits.namespaces(),
            tenant.keys(),
            tenant.createdAt(),
            tenant.state());
    // Scripts rely on the number of plain columns.
    return client.output() == ClientOptions.Output.PLAIN
        ? cells.subList(0, cells.size() - 1)
        : cells;
  }
}
