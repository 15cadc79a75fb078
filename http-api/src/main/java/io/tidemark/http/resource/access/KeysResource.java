package io.tidemark.http.resource.access;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.KeyId;
import io.tidemark.access.Permission;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.Issued;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/keys}: a tenant's API keys. */
@Controller(value = "/v1/keys", consumes = MediaType.ALL, produces = MediaType.ALL)
final class KeysResource {

  private static final int PAGE_DEFAULT = 100;
  private static final int PAGE_MAX = 1_000;
  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  KeysResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          int limit = Requests.pageSize(exchange, PAGE_DEFAULT, PAGE_MAX);
          Optional<String> token = exchange.parameter("page_token");
          KeyId after = token.isEmpty() ? null : id(token.get());
          List<KeyRecord> keys =
              responses.valueOrThrow(
                  services.open().access().keys(exchange.context(), after, limit + 1));
          boolean more = keys.size() > limit;
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("keys");
                for (KeyRecord key : keys.subList(0, Math.min(limit, keys.size()))) {
                  json.writeStartObject();
                  AccessJson.write(json, key);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField(
                    "next_page_token", more ? keys.get(limit - 1).id().value() : null);
              });
        });
  }

  @Post
  @RequiresPermission(Permission.KEYS)
  CompletionStage<HttpResponse<byte[]>> create(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          KeyBody parsed = KeyBody.read(body);
          Issued issued =
              responses.valueOrThrow(
                  access()
                      .createKey(
                          services.forTenant(exchange, parsed.tenant()),
                          parsed.description(),
                          parsed.grants(),
                          parsed.networks(),
                          parsed.idsPerSecond(),
                          parsed.life()));
          return responses.json(
              exchange, HttpStatus.CREATED, json -> AccessJson.write(json, issued));
        });
  }

  @Get("/{id}")
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          KeyRecord key = responses.valueOrThrow(access().key(exchange.context(), id(id)));
          return responses.json(exchange, json -> AccessJson.write(json, key));
        });
  }

  @Delete("/{id}")
  @RequiresPermission(Permission.KEYS)
  CompletionStage<HttpResponse<byte[]>> revoke(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          Changed<KeyId> revoked =
              responses.valueOrThrow(access().revokeKey(exchange.context(), id(id)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("id", revoked.value().value());
                json.writeBooleanField("revoked", true);
                AccessJson.writePropagation(json, revoked.inForce());
              });
        });
  }

  @Post("/{id}/rotate")
  @RequiresPermission(Permission.KEYS)
  CompletionStage<HttpResponse<byte[]>> rotate(HttpRequest<?> request, @PathVariable String id) {
    return exchanges.withBody(request, (exchange, body) -> rotate(exchange, id, body));
  }

  private HttpResponse<byte[]> rotate(Exchange exchange, String id, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    JsonFields fields = Requests.fields(body);
    Duration overlap = Requests.duration(fields, "overlap").orElse(Duration.ZERO);
    Requests.check(fields);
    Issued issued = responses.valueOrThrow(access().rotateKey(exchange.context(), id(id), overlap));
    return responses.json(exchange, json -> AccessJson.write(json, issued));
  }

  private AccessControl access() throws ApiErrorException {
    return services.open().access();
  }

  private static KeyId id(String text) throws ApiErrorException {
    if (!KeyId.isValid(text)) {
      throw ApiError.invalid(
              "id",
              "is not the id of a key: %d characters of a-z and 0-9, the ones between tmk_ and _"
                  .formatted(KeyId.LENGTH))
          .asException();
    }
    return new KeyId(text);
  }
}
