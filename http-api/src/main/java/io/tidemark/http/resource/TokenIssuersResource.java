package io.tidemark.http.resource;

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
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Exchanges;
import io.tidemark.http.edge.Needs;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Requests;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.TokenIssuers.Entry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code /v1/token-issuers}: the external issuers whose tokens the cluster accepts. */
@Controller(value = "/v1/token-issuers", consumes = MediaType.ALL, produces = MediaType.ALL)
final class TokenIssuersResource {

  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers responses;

  TokenIssuersResource(Services services, Exchanges exchanges, Answers responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          List<Entry> all = responses.granted(issuers().all(exchange.context()));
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
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          IssuerName name = name(issuer);
          List<Entry> all = responses.granted(issuers().all(exchange.context()));
          Entry found =
              responses.granted(
                  all.stream()
                      .filter(known -> known.issuer().name().equals(name))
                      .findFirst()
                      .map(Answer::of)
                      .orElseGet(() -> Answer.denied(unknown(name))));
          return responses.json(exchange, json -> write(json, found));
        });
  }

  @Put("/{issuer}")
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.withBody(request, (exchange, body) -> put(exchange, name(issuer), body));
  }

  private HttpResponse<byte[]> put(Exchange exchange, IssuerName name, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    TokenIssuerBody parsed = TokenIssuerBody.read(body);
    Changed<Entry> changed =
        responses.granted(
            issuers()
                .put(
                    services.into(exchange, parsed.tenant()),
                    name,
                    parsed.trusted(),
                    parsed.keys()));
    return responses.json(
        exchange,
        json -> {
          write(json, changed.value());
          AccessWriting.writeForce(json, changed.inForce());
        });
  }

  @Delete("/{issuer}")
  @Needs(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> delete(
      HttpRequest<?> request, @PathVariable String issuer) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          Changed<IssuerName> deleted =
              responses.granted(issuers().delete(exchange.context(), name(issuer)));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", deleted.value().value());
                json.writeBooleanField("deleted", true);
                AccessWriting.writeForce(json, deleted.inForce());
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
    AccessWriting.write(json, issuer.trusted().grants());
    AccessWriting.writeTime(json, "keys_changed_at", issuer.keysMillis());
    AccessWriting.writeWarnings(json, entry.warnings());
  }

  private static void writeTexts(JsonGenerator json, String field, List<String> texts)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private TokenIssuers issuers() throws RefusedException {
    return services.open().tokenIssuers();
  }

  /** Parses an issuer name, which has the same syntax as a tenant name. */
  private static IssuerName name(String text) throws RefusedException {
    return new IssuerName(Requests.tenant("issuer", text).value());
  }

  private static Problem unknown(IssuerName name) {
    return Problem.refused(
        Problem.Code.TOKEN_ISSUER_NOT_FOUND, "issuer %s is not trusted".formatted(name));
  }
}
