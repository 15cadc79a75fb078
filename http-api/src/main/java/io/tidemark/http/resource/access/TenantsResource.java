package io.tidemark.http.resource.access;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.TenantChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/tenants}: the owners of namespaces and keys, and their quotas. */
@Controller(value = "/v1/tenants", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TenantsResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  TenantsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          List<TenantRecord> tenants =
              responses.valueOrThrow(services.open().access().tenants(exchange.context()));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("tenants");
                for (TenantRecord tenant : tenants) {
                  json.writeStartObject();
                  AccessJson.write(json, tenant);
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }

  @Get("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String tenant) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          TenantRecord record =
              responses.valueOrThrow(
                  services
                      .open()
                      .access()
                      .tenant(exchange.context(), Requests.tenant("tenant", tenant)));
          return responses.json(exchange, json -> AccessJson.write(json, record));
        });
  }

  @Put("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request, @PathVariable String tenant) {
    return exchanges.withBody(request, (exchange, body) -> put(exchange, tenant, body));
  }

  private HttpResponse<byte[]> put(Exchange exchange, String path, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    TenantId name = Requests.tenant("tenant", path);
    JsonFields fields = Requests.fields(body);
    Optional<JsonFields> given = fields.object("limits");
    TenantLimits limits = given.map(TenantsResource::limits).orElse(TenantLimits.NONE);
    Requests.check(fields);
    TenantChange change =
        responses.valueOrThrow(
            services.open().access().putTenant(exchange.context(), name, limits));
    return responses.json(
        exchange,
        change.created() ? HttpStatus.CREATED : HttpStatus.OK,
        json -> {
          AccessJson.write(json, change.tenant());
          AccessJson.writePropagation(json, change.inForce());
        });
  }

  @Delete("/{tenant}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> delete(
      HttpRequest<?> request, @PathVariable String tenant) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          Changed<TenantId> deleted =
              responses.valueOrThrow(
                  services
                      .open()
                      .access()
                      .deleteTenant(exchange.context(), Requests.tenant("tenant", tenant)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", deleted.value().value());
                json.writeBooleanField("deleted", true);
                AccessJson.writePropagation(json, deleted.inForce());
              });
        });
  }

  private static TenantLimits limits(JsonFields fields) {
    long namespaces = Requests.limit(fields, "namespaces");
    if (namespaces > TenantLimits.NAMESPACES_MAX) {
      fields.addError("namespaces", "must not be above %d".formatted(TenantLimits.NAMESPACES_MAX));
    }
    return new TenantLimits(
        Requests.limit(fields, "ids_per_second"),
        Requests.limit(fields, "ids_per_day"),
        namespaces);
  }
}
