package io.tidemark.http.resource.access;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.Precondition;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.access.Conversions;
import io.tidemark.http.api.access.TokenIssuerList;
import io.tidemark.http.api.access.TokenIssuerRequest;
import io.tidemark.http.api.access.TokenIssuerResponse;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.TokenIssuerService;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;

/** {@code /v1/token-issuers}: the external issuers whose tokens the cluster accepts. */
@Controller(value = "/v1/token-issuers", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class TokenIssuersResource {

  private static final String ETAG = "Identifies the settings, for `If-Match`";

  private final Services services;

  TokenIssuersResource(Services services) {
    this.services = services;
  }

  /** List trusted token issuers. */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.CONFIG_READ)
  TokenIssuerList listTokenIssuers() {
    return new TokenIssuerList(
        tokenIssuers().all().stream().map(entry -> TokenIssuerResponse.of(entry, null)).toList());
  }

  /** Get a token issuer. */
  @Get("/{issuer}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.CONFIG_READ)
  @Errors(Code.TOKEN_ISSUER_NOT_FOUND)
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  HttpResponse<TokenIssuerResponse> getTokenIssuer(@PathVariable String issuer) {
    TokenIssuerName name = name(issuer);
    for (TokenIssuerService.Entry entry : tokenIssuers().all()) {
      if (entry.tokenIssuer().name().equals(name)) {
        return withEtag(TokenIssuerResponse.of(entry, null), entry);
      }
    }
    String detail = "issuer %s is not trusted".formatted(name);
    throw ProblemException.refused(Code.TOKEN_ISSUER_NOT_FOUND, detail);
  }

  /** Trust an external token issuer. */
  @Put("/{issuer}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @Errors({
    Code.ISSUER_KEYS_MISSING,
    Code.PRECONDITION_FAILED,
    Code.RULE_INVALID,
    Code.TENANT_NOT_FOUND,
    Code.UNKNOWN_FEATURE
  })
  @RequestBody(content = @Content(schema = @Schema(implementation = TokenIssuerRequest.class)))
  HttpResponse<TokenIssuerResponse> putTokenIssuer(
      Exchange exchange, @PathVariable String issuer, @Body byte[] body) {
    TokenIssuerName name = name(issuer);
    JsonFields fields = Requests.fields(body);
    Optional<String> keys = fields.object("jwks").map(PublicKeySetParser::parse);
    var omitted = new TokenIssuerService.Omitted(fields.omits("subjects"), !fields.has("claims"));
    TokenIssuerRequest request = RecordBinder.bind(fields, TokenIssuerRequest.class);
    if (keys.isPresent() == (request.jwksUri() != null)) {
      fields.addError("jwks_uri", "or jwks is required, and not both");
    }
    Requests.check(fields);
    Changed<TokenIssuerService.Entry> changed =
        tokenIssuers()
            .put(
                services.forTenant(exchange, request.toTenant()),
                name,
                request.toIssuer(),
                keys.orElse(""),
                omitted,
                precondition(exchange, name));
    return withEtag(TokenIssuerResponse.of(changed.value(), changed.inForce()), changed.value());
  }

  /** Stop trusting a token issuer. */
  @Delete("/{issuer}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @Errors({Code.TOKEN_ISSUER_NOT_FOUND, Code.PRECONDITION_FAILED, Code.UNKNOWN_FEATURE})
  Deleted deleteTokenIssuer(Exchange exchange, @PathVariable String issuer) {
    TokenIssuerName name = name(issuer);
    Changed<TokenIssuerName> deleted =
        tokenIssuers().delete(exchange.context(), name, precondition(exchange, name));
    return Conversions.deleted(deleted.value().value(), deleted.inForce());
  }

  private Precondition precondition(Exchange exchange, TokenIssuerName name) {
    return Preconditions.of(exchange).narrow(() -> tokenIssuers().fingerprint(name));
  }

  private static HttpResponse<TokenIssuerResponse> withEtag(
      TokenIssuerResponse body, TokenIssuerService.Entry entry) {
    return HttpResponse.ok(body)
        .header(HttpHeaders.ETAG, Preconditions.tag(Fingerprints.of(entry.tokenIssuer())));
  }

  private TokenIssuerService tokenIssuers() {
    return services.open().tokenIssuers();
  }

  /** Parses an issuer name, which has the same syntax as a tenant name. */
  private static TokenIssuerName name(String text) {
    return new TokenIssuerName(Requests.tenant("issuer", text).value());
  }
}
