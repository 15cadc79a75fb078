package io.tidemark.http.resource.access;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.access.TenantUsage;
import io.tidemark.http.api.access.UsagePage;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.tenant.TenantService;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What tenants have used, for billing. */
@Controller(value = "/v1", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class UsageResource {

  private final Services services;

  UsageResource(Services services) {
    this.services = services;
  }

  /**
   * Get a tenant's usage and quotas.
   *
   * <p>Any other tenant than the caller's needs the permission {@code cluster_audit}.
   *
   * @param from the first day, such as 2026-12-01
   * @param to the last day
   * @param includeDeleted whether to also find a tenant that is deleted
   */
  @Get("/tenants/{tenant}/usage")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.AUDIT)
  @Errors(Code.TENANT_NOT_FOUND)
  TenantUsage getTenantUsage(
      Exchange exchange,
      @PathVariable String tenant,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to,
      @QueryValue(value = "include_deleted", defaultValue = "false") boolean includeDeleted) {
    Predicate<LocalDate> days = between(from, to);
    TenantId name = Requests.tenant("tenant", tenant);
    return TenantUsage.of(
        services.open().tenants().usage(exchange.context().caller(), name, includeDeleted), days);
  }

  /**
   * List the usage of all tenants.
   *
   * <p>That includes deleted tenants, until they are purged.
   *
   * @param from the first day, such as 2026-12-01
   * @param to the last day
   * @param limit the maximum number of tenants to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/usage")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.CLUSTER_AUDIT)
  UsagePage listUsage(
      Exchange exchange,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to,
      @QueryValue(defaultValue = "100") @Min(1) @Max(200) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    Predicate<LocalDate> days = between(from, to);
    List<TenantService.Usage> found =
        services
            .open()
            .tenants()
            .usageOfAll(exchange.context().caller(), TenantsResource.after(pageToken), limit + 1);
    return new UsagePage(
        found.stream().limit(limit).map(usage -> TenantUsage.of(usage, days)).toList(),
        found.size() > limit ? found.get(limit - 1).tenant().name().value() : null);
  }

  private static Predicate<LocalDate> between(@Nullable String from, @Nullable String to) {
    LocalDate first = Objects.requireNonNullElse(Requests.day("from", from), LocalDate.MIN);
    LocalDate last = Objects.requireNonNullElse(Requests.day("to", to), LocalDate.MAX);
    if (last.isBefore(first)) {
      throw HttpProblems.invalid("to", "must not be before from");
    }
    return day -> !day.isBefore(first) && !day.isAfter(last);
  }
}
