package io.tidemark.http.resource.access;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.access.Conversions;
import io.tidemark.http.api.access.Tenant;
import io.tidemark.http.api.access.TenantList;
import io.tidemark.http.api.access.TenantRequest;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.resource.Services;
import io.tidemark.http.resource.definition.ChangePlans;
import io.tidemark.http.resource.definition.Planned;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.tenant.TenantQuery;
import io.tidemark.node.tenant.TenantService;
import io.tidemark.node.tenant.TenantService.TenantChange;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.node.tenant.TenantStatus;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /v1/tenants}: the owners of namespaces and keys, and their quotas. */
@Controller(value = "/v1/tenants", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class TenantsResource {

  private static final String ETAG = "Identifies the settings, for `If-Match`";

  private static final ReturnedBody RETURNED =
      new ReturnedBody(Tenant.class, TenantRequest.class, "created_at");

  private final Services services;

  TenantsResource(Services services) {
    this.services = services;
  }

  /**
   * List tenants.
   *
   * @param pageSize the maximum number of items to return; omit for all
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   * @param search list only the tenants whose name contains this text, ignoring case
   * @param state list only the tenants in this state; omit for the active and suspended ones
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.CONFIG_READ)
  TenantList listTenants(
      @QueryValue("page_size") @Min(1) @Max(1_000) @Nullable Integer pageSize,
      @QueryValue("page_token") @Nullable String pageToken,
      @QueryValue @Nullable String search,
      @QueryValue @Nullable TenantState state) {
    int size = pageSize == null ? Integer.MAX_VALUE - 1 : pageSize;
    List<TenantStatus> found =
        service()
            .tenants(
                new TenantQuery(
                    state == null ? TenantState.LIVE : Set.of(state),
                    Objects.requireNonNullElse(search, ""),
                    after(pageToken),
                    size + 1));
    return new TenantList(
        found.stream().limit(size).map(Tenant::of).toList(),
        found.size() > size ? found.get(size - 1).name().value() : null);
  }

  /**
   * Get a tenant.
   *
   * @param includeDeleted whether to also find a tenant that is deleted or purged
   */
  @Get("/{tenant}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.CONFIG_READ)
  @Errors(Code.TENANT_NOT_FOUND)
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  HttpResponse<Tenant> getTenant(
      @PathVariable String tenant,
      @QueryValue(value = "include_deleted", defaultValue = "false") boolean includeDeleted) {
    TenantStatus status = service().tenant(name(tenant), includeDeleted);
    MutableHttpResponse<Tenant> response = HttpResponse.ok(Tenant.of(status));
    return TenantState.LIVE.contains(status.state())
        ? withEtag(response, status.record())
        : response;
  }

  /**
   * Create a tenant or change its quotas. An omitted quota stays, and null removes it. The body may
   * be the response to a GET, whose status is ignored.
   *
   * @param dryRun whether to return the response of the change, and change nothing
   * @param replace whether the body is the whole definition, so that an omitted quota is removed
   * @param plannedNamespaces for a dry run: how many new namespaces the quota must have room for
   */
  @Put("/{tenant}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.CONFIG_WRITE, dryRun = Permission.CONFIG_READ)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @MayCreate
  @Errors({Code.LIMIT_REACHED, Code.PRECONDITION_FAILED, Code.UNKNOWN_FEATURE})
  @RequestBody(content = @Content(schema = @Schema(implementation = TenantRequest.class)))
  HttpResponse<Tenant> putTenant(
      Exchange exchange,
      @PathVariable String tenant,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @QueryValue(defaultValue = "false") boolean replace,
      @QueryValue(value = "planned_namespaces", defaultValue = "0") @Min(0) @Max(1_000_000)
          int plannedNamespaces,
      @Body byte[] body) {
    TenantId name = name(tenant); // An invalid name is reported before an invalid body.
    Planned.requireDryRun("planned_namespaces", plannedNamespaces > 0, dryRun);
    JsonFields fields = Requests.fields(body);
    if (!replace) {
      RETURNED.takeStatus(fields, tenant);
    }
    TenantLimits limits = Requests.bind(fields, TenantRequest.class).toLimits();
    TenantLimits.Kept kept =
        replace ? TenantLimits.Kept.NONE : TenantRequest.omitted(Requests.fields(body));
    Precondition precondition = precondition(exchange, name);
    Optional<TenantStatus> stored = dryRun ? service().find(name) : Optional.empty();
    RequestContext context = dryRun ? exchange.context().asDryRun() : exchange.context();
    TenantChange change = service().putTenant(context, name, limits, kept, precondition);
    HttpStatus status = change.created() ? HttpStatus.CREATED : HttpStatus.OK;
    if (!dryRun) {
      return withEtag(
          HttpResponse.status(status).body(Tenant.of(change, limits, null)), change.tenant());
    }
    service().requireRoom(change, plannedNamespaces);
    ChangePlan plan = ChangePlans.ofTenant(context.caller(), stored, change.tenant());
    return HttpResponse.status(status).body(Tenant.of(change, limits, plan));
  }

  /**
   * Delete a tenant.
   *
   * @param dryRun whether to only check the request
   */
  @Delete("/{tenant}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @Errors({
    Code.TENANT_NOT_FOUND,
    Code.TENANT_IN_USE,
    Code.PRECONDITION_FAILED,
    Code.UNKNOWN_FEATURE
  })
  @Irreversible(
      "the tenant's destinations and token issuers are removed, and undeleting it doesn't bring"
          + " them back")
  Deleted deleteTenant(
      Exchange exchange,
      @PathVariable String tenant,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    TenantId name = name(tenant);
    Precondition precondition = precondition(exchange, name);
    Changed<TenantId> deleted =
        services.change(
            exchange, dryRun, context -> service().deleteTenant(context, name, precondition));
    return Conversions.deleted(deleted.value().value(), deleted.inForce());
  }

  /**
   * Suspend a tenant.
   *
   * <p>It gets nothing new. Reads, exports, retries and lease renewals continue, and open
   * transactions can finish.
   */
  @Post("/{tenant}/suspend")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @EmptyBody
  @Errors({Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE})
  Tenant suspendTenant(Exchange exchange, @PathVariable String tenant) {
    return Tenant.of(service().setSuspended(exchange.context(), name(tenant), true));
  }

  /** Resume a suspended tenant. */
  @Post("/{tenant}/resume")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @EmptyBody
  @Errors(Code.TENANT_NOT_FOUND)
  Tenant resumeTenant(Exchange exchange, @PathVariable String tenant) {
    return Tenant.of(service().setSuspended(exchange.context(), name(tenant), false));
  }

  /**
   * Undelete a tenant.
   *
   * <p>It is active again, without keys, token issuers or destinations.
   */
  @Post("/{tenant}/undelete")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @EmptyBody
  @Errors({Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE, Code.LIMIT_REACHED})
  Tenant undeleteTenant(Exchange exchange, @PathVariable String tenant) {
    TenantId name = name(tenant);
    // Read first: a failure after the change would be reported as a refusal.
    List<NamespaceRecord> tombstones = service().tombstones(name);
    return Tenant.undeleted(service().undelete(exchange.context(), name), tombstones);
  }

  /**
   * Purge a deleted tenant.
   *
   * <p>The cluster erases its rows in the background. Get the tenant with {@code include_deleted}
   * until its state is {@code purged}.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{tenant}/purge")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @EmptyBody
  @Errors({Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE, Code.LIMIT_REACHED})
  @Irreversible("the tenant's documents and usage are erased, and its name is never used again")
  Tenant purgeTenant(
      Exchange exchange,
      @PathVariable String tenant,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    return services.change(
        exchange, dryRun, context -> Tenant.of(service().purge(context, name(tenant))));
  }

  /** A page token is the last name of the previous page. */
  static @Nullable TenantId after(@Nullable String pageToken) {
    return pageToken == null ? null : Requests.tenant("page_token", pageToken);
  }

  private Precondition precondition(Exchange exchange, TenantId name) {
    return Preconditions.of(exchange).narrow(() -> service().fingerprint(name));
  }

  private static HttpResponse<Tenant> withEtag(
      MutableHttpResponse<Tenant> response, TenantRecord tenant) {
    return response.header(HttpHeaders.ETAG, Preconditions.tag(Fingerprints.of(tenant)));
  }

  private TenantService service() {
    return services.open().tenants();
  }

  private static TenantId name(String text) {
    return Requests.tenant("tenant", text);
  }
}
