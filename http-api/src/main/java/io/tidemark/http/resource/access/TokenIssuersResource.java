package io.tidemark.http.resource.access;

import com.fasterxml.jackson.core.JsonGenerator;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.TokenIssuers.Entry;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code /v1/token-issuers}: the external issuers whose tokens the cluster accepts. */
@Controller(value = "/v1/token-issuers", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TokenIssuersResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  TokenIssuersResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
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
          List<Entry> all = responses.valueOrThrow(issuers().all(exchange.context()));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("token_issuers");
                for (Entry issuer : all) {
                  json.writeStartObject();
                  write(json, issuer);
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }

  @Get("/{issuer}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          IssuerName name = name(issuer);
          List<Entry> all = responses.valueOrThrow(issuers().all(exchange.context()));
          Entry found =
              responses.valueOrThrow(
                  all.stream()
                      .filter(known -> known.issuer().name().equals(name))
                      .findFirst()
                      .map(Result::of)
                      .orElseGet(() -> Result.failure(unknown(name))));
          return responses.json(exchange, json -> write(json, found));
        });
  }

  @Put("/{issuer}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.withBody(request, (exchange, body) -> put(exchange, name(issuer), body));
  }

  private HttpResponse<byte[]> put(Exchange exchange, IssuerName name, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    TokenIssuerBody parsed = TokenIssuerBody.read(body);
    Changed<Entry> changed =
        responses.valueOrThrow(
            issuers()
                .put(
                    services.forTenant(exchange, parsed.tenant()),
                    name,
                    parsed.trusted(),
                    parsed.keys()));
    return responses.json(
        exchange,
        json -> {
          write(json, changed.value());
          AccessJson.writePropagation(json, changed.inForce());
        });
  }

  @Delete("/{issuer}")
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> delete(
      HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          Changed<IssuerName> deleted =
              responses.valueOrThrow(issuers().delete(exchange.context(), name(issuer)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", deleted.value().value());
                json.writeBooleanField("deleted", true);
                AccessJson.writePropagation(json, deleted.inForce());
              });
        });
  }

  private static void write(JsonGenerator json, Entry entry) throws IOException {
    TokenIssuerRecord issuer = entry.issuer();
    json.writeStringField("name", issuer.name().value());
    json.writeStringField("tenant", issuer.tenant().value());
    json.writeStringField("issuer", issuer.trusted().issuer());
    json.writeStringField("audience", issuer.trusted().audience());
    writeTexts(json, "algorithms", issuer.trusted().algorithms());
    writeTexts(json, "subjects", issuer.trusted().subjects());
    String from = issuer.trusted().keysFrom();
    json.writeStringField("jwks_uri", from.isEmpty() ? null : from);
    json.writeObjectFieldStart("jwks");
    json.writeArrayFieldStart("keys");
    for (String key : issuer.keys()) {
      json.writeRawValue(key);
    }
    json.writeEndArray();
    json.writeEndObject();
    AccessJson.write(json, issuer.trusted().grants());
    AccessJson.writeTime(json, "keys_changed_at", issuer.keysMillis());
    AccessJson.writeWarnings(json, entry.warnings());
  }

  private static void writeTexts(JsonGenerator json, String field, List<String> texts)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private TokenIssuers issuers() throws ApiErrorException {
    return services.open().tokenIssuers();
  }

  /** Parses an issuer name, which has the same syntax as a tenant name. */
  private static IssuerName name(String text) throws ApiErrorException {
    return new IssuerName(Requests.tenant("issuer", text).value());
  }

  private static Problem unknown(IssuerName name) {
    return Problem.refused(
        Problem.Code.TOKEN_ISSUER_NOT_FOUND, "issuer %s is not trusted".formatted(name));
  }
}
