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
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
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
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.http.resource.definition.ChangePlans;
import io.tidemark.http.resource.definition.Planned;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.TokenIssuerService;
import io.tidemark.node.log.Assumption;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/token-issuers}: the external issuers whose tokens the cluster accepts. */
@Controller(value = "/v1/token-issuers", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class TokenIssuersResource {

  private static final String ETAG = "Identifies the settings, for `If-Match`";

  private static final String PLANNED_ISSUERS = "planned_issuers";

  /** A cluster can't have more. */
  private static final int PLANNED_ISSUERS_MAX = 100;

  private static final ReturnedBody RETURNED =
      new ReturnedBody(TokenIssuerResponse.class, TokenIssuerRequest.class, "keys_changed_at");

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
        tokenIssuers().all().stream()
            .map(entry -> TokenIssuerResponse.of(entry, null, null))
            .toList());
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
        return withEtag(TokenIssuerResponse.of(entry, null, null), entry);
      }
    }
    String detail = "issuer %s is not trusted".formatted(name);
    throw ProblemException.refused(Code.TOKEN_ISSUER_NOT_FOUND, detail);
  }

  /**
   * Trust an external token issuer. The body may be the response to a GET, whose status is ignored.
   *
   * @param dryRun whether to return the response of the change, and change nothing. The body can
   *     then have {@code planned_issuers}: a list of such bodies, each with its {@code name}, that
   *     are assumed to be stored first
   * @param replace whether the body is the whole definition, so that omitted {@code subjects} and
   *     {@code claims} are removed
   * @param plannedTenant for a dry run: the issuer's tenant, which is assumed to exist
   */
  @Put("/{issuer}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.ROOT, dryRun = Permission.CONFIG_READ)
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
      Exchange exchange,
      @PathVariable String issuer,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @QueryValue(defaultValue = "false") boolean replace,
      @QueryValue("planned_tenant") @Nullable String plannedTenant,
      @Body byte[] body) {
    TokenIssuerName name = name(issuer);
    JsonFields fields = Requests.fields(body);
    if (!replace && RETURNED.takeStatus(fields, issuer) && fields.has("jwks_uri")) {
      fields.ignore("jwks"); // They were fetched.
    }
    Planned.requireDryRun(PLANNED_ISSUERS, fields.has(PLANNED_ISSUERS), dryRun);
    List<JsonFields> earlier = fields.objects(PLANNED_ISSUERS);
    Optional<String> keys = fields.object("jwks").map(PublicKeySetParser::parse);
    var omitted =
        replace
            ? TokenIssuerService.Omitted.NONE
            : new TokenIssuerService.Omitted(fields.omits("subjects"), !fields.has("claims"));
    TokenIssuerRequest request = RecordBinder.bind(fields, TokenIssuerRequest.class);
    if (keys.isPresent() == (request.jwksUri() != null)) {
      fields.addError("jwks_uri", "or jwks is required, and not both");
    }
    List<Assumption> assumptions = assumptions(exchange.context(), earlier);
    Requests.check(fields);

    Optional<TenantId> planned = Planned.tenant(plannedTenant, dryRun);
    planned.ifPresent(tenant -> assumptions.add(Assumption.ofTenant(exchange.context(), tenant)));
    RequestContext context =
        planned.isPresent() && request.toTenant().orElse(planned.get()).equals(planned.get())
            ? Planned.in(exchange.context(), planned.get())
            : services.forTenant(exchange, request.toTenant());
    Optional<TokenIssuerRecord> stored = dryRun ? tokenIssuers().find(name) : Optional.empty();
    Changed<TokenIssuerService.Entry> changed =
        (dryRun ? tokenIssuers().assuming(assumptions) : tokenIssuers())
            .put(
                dryRun ? context.asDryRun() : context,
                name,
                request.toIssuer(),
                keys.orElse(""),
                omitted,
                precondition(exchange, name));
    TokenIssuerService.Entry entry = changed.value();
    if (!dryRun) {
      return withEtag(TokenIssuerResponse.of(entry, changed.inForce(), null), entry);
    }
    ChangePlan plan = ChangePlans.ofTokenIssuer(context.caller(), stored, entry.tokenIssuer());
    return HttpResponse.ok(TokenIssuerResponse.of(entry, changed.inForce(), plan));
  }

  /** Reads the token issuers that a plan stores first. Their tenants are assumed too. */
  private static List<Assumption> assumptions(RequestContext context, List<JsonFields> issuers) {
    if (issuers.size() > PLANNED_ISSUERS_MAX) {
      throw HttpProblems.invalid(
          PLANNED_ISSUERS, "has more than %d items".formatted(PLANNED_ISSUERS_MAX));
    }
    List<Assumption> assumptions = new ArrayList<>();
    for (JsonFields fields : issuers) {
      TokenIssuerName name = name(fields.text("name").orElse(""));
      fields.ignore("jwks");
      TokenIssuerRequest request = RecordBinder.bind(fields, TokenIssuerRequest.class);
      if (fields.errors().isEmpty()) {
        TenantId tenant = request.toTenant().orElse(TenantId.DEFAULT);
        assumptions.add(Assumption.ofTenant(context, tenant));
        assumptions.add(
            TokenIssuerService.assumed(Planned.in(context, tenant), name, request.toIssuer()));
      }
    }
    return assumptions;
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
