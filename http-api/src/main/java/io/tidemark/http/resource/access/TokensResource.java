package io.tidemark.http.resource.access;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.PublicRoute;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Tokens;
import io.tidemark.node.service.Tokens.Token;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * {@code /v1/tokens} exchanges an API key for a short-lived JWT. {@code /.well-known/jwks.json}
 * publishes the keys that verify it.
 */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
final class TokensResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);
  private static final Duration LIFE_DEFAULT = Duration.ofMinutes(10);
  private static final Duration LIFE_MIN = Duration.ofSeconds(1);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  TokensResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  /** Creates a token. Any valid key may do so, because the token grants no more than the key. */
  @Post("/v1/tokens")
  @PublicRoute
  CompletionStage<HttpResponse<byte[]>> create(HttpRequest<?> request) {
    return exchanges.withBody(request, this::create);
  }

  private HttpResponse<byte[]> create(Exchange exchange, byte[] body) throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    JsonFields fields = Requests.fields(body);
    Duration life = Requests.duration(fields, "expires_in").orElse(LIFE_DEFAULT);
    if (life.compareTo(LIFE_MIN) < 0 || life.compareTo(Tokens.LIFE_MAX) > 0) {
      fields.addError("expires_in", "must be from 1s to %dh".formatted(Tokens.LIFE_MAX.toHours()));
    }
    Requests.check(fields);
    Token token =
        responses.valueOrThrow(
            services.open().tokens().create(Credentials.of(exchange.request()), life));
    if (exchange
        .parameter("tenant")
        .filter(name -> !name.equals(token.tenant().value()))
        .isPresent()) {
      fields.addError(
          "tenant",
          "must be %s, the tenant of this key; use a key of the other tenant"
              .formatted(token.tenant()));
      Requests.check(fields);
    }
    return responses.json(
        exchange,
        HttpStatus.CREATED,
        json -> {
          json.writeStringField("token", token.text());
          json.writeStringField("expires_at", token.end().toString());
        });
  }

  @Get("/.well-known/jwks.json")
  @PublicRoute
  CompletionStage<HttpResponse<byte[]>> publicKeys(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          List<String> keys = services.open().tokens().publicKeys();
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("keys");
                for (String key : keys) {
                  json.writeRawValue(key);
                }
                json.writeEndArray();
              });
        });
  }
}
