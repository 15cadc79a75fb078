package io.tidemark.http.resource.access;

import static io.tidemark.http.problem.ApiError.valueOrThrow;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.access.Conversions;
import io.tidemark.http.api.access.Tenant;
import io.tidemark.http.api.access.TenantList;
import io.tidemark.http.api.access.TenantRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.TenantChange;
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
  TenantList listTenants(Exchange exchange) throws ApiErrorException {
    return new TenantList(
        valueOrThrow(access().tenants(exchange.context())).stream()
            .map(stored -> Tenant.of(stored, null))
            .toList());
  }

  /** Get a tenant. */
  @Get("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @Errors(Code.TENANT_NOT_FOUND)
  Tenant getTenant(Exchange exchange, @PathVariable String tenant) throws ApiErrorException {
    return Tenant.of(valueOrThrow(access().tenant(exchange.context(), name(tenant))), null);
  }

  /** Create a tenant or change its quotas. */
  @Put("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @MayCreate
  @RequestBody(content = @Content(schema = @Schema(implementation = TenantRequest.class)))
  HttpResponse<Tenant> putTenant(Exchange exchange, @PathVariable String tenant, @Body byte[] body)
      throws ApiErrorException {
    TenantId name = name(tenant); // An invalid name is reported before an invalid body.
    TenantRequest request = Requests.bind(Requests.fields(body), TenantRequest.class);
    TenantChange change =
        valueOrThrow(access().putTenant(exchange.context(), name, request.toLimits()));
    return HttpResponse.status(change.created() ? HttpStatus.CREATED : HttpStatus.OK)
        .body(Tenant.of(change.tenant(), change.inForce()));
  }

  /** Delete a tenant. */
  @Delete("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  @Errors({Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE})
  Deleted deleteTenant(Exchange exchange, @PathVariable String tenant) throws ApiErrorException {
    Changed<TenantId> deleted =
        valueOrThrow(access().deleteTenant(exchange.context(), name(tenant)));
    return Conversions.deleted(deleted.value().value(), deleted.inForce());
  }

  private AccessControl access() throws ApiErrorException {
    return services.open().access();
  }

  private static TenantId name(String text) throws ApiErrorException {
    return Requests.tenant("tenant", text);
  }
}
