package io.tidemark.http.resource.access;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Status;
import io.swagger.v3.oas.annotations.security.SecurityRequirement;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.api.access.KeySet;
import io.tidemark.http.api.access.Token;
import io.tidemark.http.api.access.TokenRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.TokenService;
import io.tidemark.node.service.request.Problem.Code;

/**
 * {@code /v1/tokens} exchanges an API key for a short-lived JWT. {@code /.well-known/jwks.json}
 * publishes the keys that verify it.
 */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class TokensResource {

  private final Services services;

  private final RequestContexts contexts;

  TokensResource(Services services, RequestContexts contexts) {
    this.contexts = contexts;
    this.services = services;
  }

  /** Exchange an API key for a short-lived JWT. */
  @Post("/v1/tokens")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @PublicRoute // The service accepts any valid key, because the token grants no more than the key.
  @SecurityRequirement(name = "bearer")
  @Status(HttpStatus.CREATED)
  @Errors({Code.CREDENTIALS_REQUIRED, Code.CREDENTIALS_INVALID})
  HttpResponse<Token> createToken(Exchange exchange, @Body TokenRequest body) {
    TokenService.Token token =
        services.open().tokens().create(contexts.credential(exchange), body.lifetime());
    String tenant = token.tenant().value();
    if (!exchange.parameter("tenant").orElse(tenant).equals(tenant)) {
      throw HttpProblems.invalid(
          "tenant",
          "must be %s, the tenant of this key; use a key of the other tenant".formatted(tenant));
    }
    return HttpResponse.created(new Token(token.text(), token.end()));
  }

  /** Get the public keys that verify tokens. */
  @Get("/.well-known/jwks.json")
  @Cost(Cost.Size.SMALL)
  @PublicRoute
  KeySet getPublicKeys() {
    return KeySet.of(services.open().tokens().publicKeys());
  }
}
