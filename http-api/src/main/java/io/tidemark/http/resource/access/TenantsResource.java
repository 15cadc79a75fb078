package io.tidemark.http.resource.access;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.access.Conversions;
import io.tidemark.http.api.access.Tenant;
import io.tidemark.http.api.access.TenantList;
import io.tidemark.http.api.access.TenantRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.AccessControlService.TenantChange;
import io.tidemark.node.service.request.Problem.Code;

/** {@code /v1/tenants}: the owners of namespaces and keys, and their quotas. */
@Controller(value = "/v1/tenants", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class TenantsResource {

  private final Services services;

  TenantsResource(Services services) {
    this.services = services;
  }

  /** List tenants. */
  @Get
  @RequiresPermission(Permission.ROOT)
  TenantList listTenants() {
    return new TenantList(
        access().tenants().stream().map(stored -> Tenant.of(stored, null)).toList());
  }

  /** Get a tenant. */
  @Get("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @Errors(Code.TENANT_NOT_FOUND)
  Tenant getTenant(@PathVariable String tenant) {
    return Tenant.of(access().tenant(name(tenant)), null);
  }

  /** Create a tenant or change its quotas. */
  @Put("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @MayCreate
  @RequestBody(content = @Content(schema = @Schema(implementation = TenantRequest.class)))
  HttpResponse<Tenant> putTenant(
      Exchange exchange, @PathVariable String tenant, @Body byte[] body) {
    TenantId name = name(tenant); // An invalid name is reported before an invalid body.
    TenantRequest request = Requests.bind(Requests.fields(body), TenantRequest.class);
    TenantChange change = access().putTenant(exchange.context(), name, request.toLimits());
    return HttpResponse.status(change.created() ? HttpStatus.CREATED : HttpStatus.OK)
        .body(Tenant.of(change.tenant(), change));
  }

  /**
   * Delete a tenant.
   *
   * @param dryRun whether to only check the request
   */
  @Delete("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @Errors({Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE})
  @Irreversible(
      "the tenant's destinations and token issuers are removed, and its documents can't be read")
  Deleted deleteTenant(
      Exchange exchange,
      @PathVariable String tenant,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    Changed<TenantId> deleted =
        services.change(exchange, dryRun, context -> access().deleteTenant(context, name(tenant)));
    return Conversions.deleted(deleted.value().value(), deleted.inForce());
  }

  private AccessControlService access() {
    return services.open().access();
  }

  private static TenantId name(String text) {
    return Requests.tenant("tenant", text);
  }
}
