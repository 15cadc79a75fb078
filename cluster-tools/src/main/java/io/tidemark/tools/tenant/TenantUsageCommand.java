package io.tidemark.tools.tenant;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.http.api.access.CallerIdentity;
import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.api.access.TenantUsage;
import io.tidemark.http.api.access.UsagePage;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.CsvOptions;
import io.tidemark.tools.output.CsvPages;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what one tenant or all of them have used. */
@Command(
    name = "usage",
    description = {
      "Print how many documents, imported documents and transactions tenants have added.",
      "For one tenant, the table has its quotas and its days. For all, it has their totals. CSV and"
          + " JSON always have each day with any usage.",
      "Days are in UTC, and the last 100 are kept. Deleted tenants count until they are purged."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark tenant usage acme",
      "  tidemark tenant usage --from 2026-12-01 --to 2026-12-31 --csv > usage.csv"
    })
final class TenantUsageCommand implements Callable<Integer> {
  private static final List<String> TENANTS_HEADER =
      List.of("TENANT", "DOCUMENTS", "IMPORTED", "TRANSACTIONS", "STATE");
  private static final List<String> DAYS_HEADER =
      List.of("DATE", "DOCUMENTS", "IMPORTED", "TRANSACTIONS");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private CsvOptions csvOptions;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "The tenant (default: all for root and cluster auditors, otherwise your own).")
  private @Nullable String name;

  @MayBeEmpty
  @Option(names = "--from", paramLabel = "DATE", description = "The first day, such as 2026-12-01.")
  private @Nullable String from;

  @MayBeEmpty
  @Option(names = "--to", paramLabel = "DATE", description = "The last day.")
  private @Nullable String to;

  @Option(names = "--csv", description = "Print CSV (also -o csv).")
  private boolean csv;

  @Override
  public Integer call() {
    String named = name == null ? client.tenant().orElse(null) : name;
    if (named != null) {
      return printOne(named);
    }
    ApiResult result = client.call(ApiCall.get("/v1/caller"));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CallerIdentity caller = response.as(CallerIdentity.class);
    boolean seesAll =
        caller.permissions().stream()
            .anyMatch(held -> held.permission().equals(Permission.CLUSTER_AUDIT.word()));
    if (seesAll && !caller.root() && !caller.access().equals(AccessMode.ENFORCE.word())) {
      // Every permission is listed then, but other tenants still need a grant.
      seesAll =
          !(client.call(ApiCall.get("/v1/usage?limit=1")) instanceof ApiResult.Response tried
              && (tried.status() == 401 || tried.status() == 403));
    }
    return seesAll ? printAll() : printOne(caller.tenant());
  }

  private int printAll() {
    String path = withDays("/v1/usage?limit=200");
    return wantsCsv()
        ? new CsvPages<>(spec, client, path, UsagePage.class, CsvTable.usage(csvOptions.format()))
            .print()
        : Pages.print(
            spec, client, path, UsagePage.class, TENANTS_HEADER, TenantUsageCommand::tenantRow);
  }

  private int printOne(String tenant) {
    String path = withDays(TenantPath.of(tenant) + "/usage?include_deleted=true");
    ApiResult result = client.call(ApiCall.get(path));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    TenantUsage usage = response.as(TenantUsage.class);
    if (wantsCsv()) {
      CsvTable<TenantUsage> table = CsvTable.usage(csvOptions.format());
      CommandOutput.print(spec, table.header() + table.rows(List.of(usage)));
    } else {
      CommandOutput.print(
          spec,
          switch (client.output()) {
            case JSON -> response.text();
            case PLAIN -> Columns.tabbed(dayRows(usage));
            case TABLE -> report(usage);
          });
    }
    return ExitCode.OK.code();
  }

  private boolean wantsCsv() {
    return csv || csvOptions.isGiven();
  }

  private String withDays(String path) {
    return Pages.withParameter(Pages.withParameter(path, "from", from), "to", to);
  }

  private static String report(TenantUsage usage) {
    List<List<String>> rows = new ArrayList<>(dayRows(usage));
    rows.add(sums("total", usage.days()));
    TenantQuotas limits = usage.limits();
    return "Tenant %s is %s.\nQuotas: %s IDs a second, %s IDs a day, %s namespaces.\n\n%s"
        .formatted(
            usage.tenant(),
            usage.state(),
            Objects.toString(limits.idsPerSecond(), "unlimited"),
            Objects.toString(limits.idsPerDay(), "unlimited"),
            Objects.toString(limits.namespaces(), "unlimited"),
            Columns.aligned(DAYS_HEADER, rows));
  }

  private static List<List<String>> dayRows(TenantUsage usage) {
    return usage.days().stream().map(day -> sums(day.date(), List.of(day))).toList();
  }

  private static List<String> tenantRow(TenantUsage usage) {
    List<String> row = new ArrayList<>(sums(usage.tenant(), usage.days()));
    row.add(usage.state());
    return row;
  }

  private static List<String> sums(String label, List<TenantUsage.Day> days) {
    return Pages.cells(
        label,
        days.stream().mapToLong(TenantUsage.Day::documents).sum(),
        days.stream().mapToLong(TenantUsage.Day::imported).sum(),
        days.stream().mapToLong(TenantUsage.Day::transactions).sum());
  }
}
